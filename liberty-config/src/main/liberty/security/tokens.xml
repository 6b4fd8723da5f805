<?xml version="1.0" encoding="UTF-8"?>
<!-- MicroProfile JWT, in addition to passwords. The claim "upn" is the name of the user, "groups" has the roles. -->
<server>
  <featureManager>
    <feature>appSecurity-5.0</feature>
    <feature>mpJwt-2.1</feature>
  </featureManager>

  <variable name="tokens.issuer" defaultValue="https://id.example"/>
  <variable name="tokens.audience" defaultValue="mpreg"/>
  <!-- The issuer's certificate, under the alias "issuer"; with jwksUri instead of keyName and sslRef the keys come from the issuer. -->
  <variable name="tokens.store" defaultValue="${server.config.dir}/tokens.p12"/>
  <variable name="tokens.store-password" defaultValue=""/>

  <keyStore id="tokens" location="${tokens.store}" password="${tokens.store-password}" type="PKCS12"
            updateTrigger="polled" pollingRate="10s"/>
  <ssl id="tokens" keyStoreRef="defaultKeyStore" trustStoreRef="tokens"/>
  <mpJwt id="tokens" issuer="${tokens.issuer}" audiences="${tokens.audience}" keyName="issuer" sslRef="tokens">
    <!-- Tokens count for MPREG only. -->
    <authFilter>
      <requestUrl id="mpreg" urlPattern="/mpreg/" matchType="contains"/>
      <requestHeader id="bearer" name="Authorization" value="Bearer" matchType="contains"/>
    </authFilter>
  </mpJwt>
</server>
