<?xml version="1.0" encoding="UTF-8"?>
<!-- Client certificates, in addition to passwords; needs tls.xml. The CN of a certificate is the name of the user. -->
<server>
  <featureManager>
    <feature>appSecurity-5.0</feature>
  </featureManager>

  <!-- The trust store for client certificates. -->
  <variable name="tls.clients" defaultValue="${server.config.dir}/clients.p12"/>
  <variable name="tls.clients-password" defaultValue=""/>

  <keyStore id="clients" location="${tls.clients}" password="${tls.clients-password}" type="PKCS12"
            updateTrigger="polled" pollingRate="10s"/>
  <!-- For incoming connections only: outgoing ones keep the server's trust store. -->
  <ssl id="clients" keyStoreRef="defaultKeyStore" trustStoreRef="clients" clientAuthenticationSupported="true"/>
  <sslOptions id="defaultSSLOptions" sslRef="clients"/>

  <!-- MPREG asks the user registry for the owner of a certificate. Other applications keep their login methods. -->
  <variable name="mpreg.transport.certificates" defaultValue="true"/>
</server>
