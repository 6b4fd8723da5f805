<?xml version="1.0" encoding="UTF-8"?>
<!-- Client certificates, in addition to passwords; needs tls.xml. The CN of a certificate is the name of the user. -->
<server>
  <featureManager>
    <feature>appSecurity-5.0</feature>
  </featureManager>

  <!-- The trust store for client certificates. -->
  <variable name="tls.clients" defaultValue="${server.config.dir}/clients.p12"/>
  <variable name="tls.clients-password" defaultValue=""/>

  <keyStore id="clients" location="${tls.clients}" password="${tls.clients-password}" type="PKCS12"/>
  <ssl id="defaultSSLConfig" keyStoreRef="defaultKeyStore" trustStoreRef="clients" clientAuthenticationSupported="true"/>
  <webAppSecurity overrideHttpAuthMethod="CLIENT_CERT" allowFailOverToBasicAuth="true"/>
</server>
