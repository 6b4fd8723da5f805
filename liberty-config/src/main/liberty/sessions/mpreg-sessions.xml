<?xml version="1.0" encoding="UTF-8"?>
<!-- Keeps the HTTP sessions of all applications in MPREG (docs/how-to/sessions.md).
     Put this file in configDropins/defaults, and mpreg-jcache.jar and mpreg-sessions.jar in the folder of the library "mpreg". -->
<server>
  <featureManager>
    <feature>sessionCache-1.0</feature>
    <feature>bells-1.0</feature>
  </featureManager>

  <!-- Writes a session before the response ends. Liberty would write it afterwards. -->
  <bell id="mpreg-sessions" libraryRef="mpreg" service="jakarta.servlet.ServletContainerInitializer"/>

  <!-- Otherwise the search for expired sessions begins before the node runs. In seconds. -->
  <httpSession delayInvalidationAlarmDuringServerStartup="60"/>

  <!-- So high that the node's memory is the limit, which a rolling restart can change. -->
  <variable name="sessions.limits" defaultValue="max-entries=100000000 max-bytes=64GiB"/>

  <!-- Attributes that were only read are written too, because the application may have changed them in place.
       Only the client "mpreg-sessions" can use regions with this prefix.
       The filter covers Liberty's records; the attributes are bytes, which Liberty deserializes itself. -->
  <httpSessionCache libraryRef="mpreg" writeContents="GET_AND_SET_ATTRIBUTES">
    <properties mpreg.application="mpreg-sessions"
                mpreg.prefix="mpreg.guarded.mpreg-sessions."
                mpreg.region="mode=REPLICATED policy=NO_EVICTION without-majority=SERVE ttl=0 ${sessions.limits}"
                mpreg.object-filter="java.lang.*;java.util.*;!*"
                mpreg.wait="30s"/>
  </httpSessionCache>
</server>
