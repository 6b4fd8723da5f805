<?xml version="1.0" encoding="UTF-8"?>
<!-- TLS with your own certificate. Adapt this file and put it in configDropins/defaults of the server. -->
<server>
  <featureManager>
    <feature>transportSecurity-1.0</feature>
  </featureManager>

  <variable name="https.port" defaultValue="9443"/>
  <httpEndpoint id="defaultHttpEndpoint" httpsPort="${https.port}"/>

  <!-- Browsers speak HTTP/2 over TLS, where each response holds a thread until another one has written it.
       With two threads for each processor, the files of one console can stop the server for over a minute. -->
  <executor coreThreads="64"/>

  <variable name="tls.key-store" defaultValue="${server.config.dir}/node.p12"/>
  <!-- Put the password in the server's variables/tls.key-store-password, or give it encrypted as {aes}... -->
  <variable name="tls.key-store-password" defaultValue=""/>

  <keyStore id="defaultKeyStore" location="${tls.key-store}" password="${tls.key-store-password}" type="PKCS12"
            updateTrigger="polled" pollingRate="10s"/>
</server>
