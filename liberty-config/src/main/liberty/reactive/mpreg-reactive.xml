<?xml version="1.0" encoding="UTF-8"?>
<!-- Turns on MicroProfile Reactive Messaging. Put this file in configDropins/defaults.
     An application has mpreg-reactive.jar in WEB-INF/lib, and <classloader commonLibraryRef="mpreg"/>. -->
<server>
  <featureManager>
    <feature>mpReactiveMessaging-3.0</feature>
  </featureManager>
</server>
