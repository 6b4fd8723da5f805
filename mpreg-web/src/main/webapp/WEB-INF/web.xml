<?xml version="1.0" encoding="UTF-8"?>
<web-app xmlns="https://jakarta.ee/xml/ns/jakartaee"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="https://jakarta.ee/xml/ns/jakartaee https://jakarta.ee/xml/ns/jakartaee/web-app_6_0.xsd"
         version="6.0">
  <display-name>MPREG</display-name>

  <!-- For Open Liberty: names in REST paths may contain an encoded slash. -->
  <context-param>
    <param-name>SKIP_ENCODED_CHAR_VERIFICATION</param-name>
    <param-value>true</param-value>
  </context-param>

  <filter>
    <filter-name>upgrade</filter-name>
    <filter-class>io.mpreg.web.endpoint.UpgradeFilter</filter-class>
    <async-supported>true</async-supported>
  </filter>
  <filter-mapping>
    <filter-name>upgrade</filter-name>
    <url-pattern>/ws</url-pattern>
  </filter-mapping>

  <filter>
    <filter-name>cross-origin</filter-name>
    <filter-class>io.mpreg.web.endpoint.CrossOriginFilter</filter-class>
    <async-supported>true</async-supported>
  </filter>
  <filter-mapping>
    <filter-name>cross-origin</filter-name>
    <url-pattern>/mpreg.js</url-pattern>
    <url-pattern>/api/ticket</url-pattern>
  </filter-mapping>

  <filter>
    <filter-name>browser</filter-name>
    <filter-class>io.mpreg.web.endpoint.BrowserFilter</filter-class>
    <async-supported>true</async-supported>
  </filter>
  <filter-mapping>
    <filter-name>browser</filter-name>
    <url-pattern>/api/v1/*</url-pattern>
    <url-pattern>/metrics</url-pattern>
    <url-pattern>/index.html</url-pattern>
    <url-pattern>/console/*</url-pattern>
    <dispatcher>REQUEST</dispatcher>
    <dispatcher>FORWARD</dispatcher>
  </filter-mapping>

  <!-- No security constraints: the filter reads from the configuration whether users must authenticate. -->
  <filter>
    <filter-name>authentication</filter-name>
    <filter-class>io.mpreg.web.security.AuthenticationFilter</filter-class>
    <async-supported>true</async-supported>
  </filter>
  <filter-mapping>
    <filter-name>authentication</filter-name>
    <url-pattern>/federation</url-pattern>
    <url-pattern>/ws</url-pattern>
    <url-pattern>/api/*</url-pattern>
    <url-pattern>/metrics</url-pattern>
    <url-pattern>/index.html</url-pattern>
    <url-pattern>/console/*</url-pattern>
    <!-- A server may forward to the welcome file. -->
    <dispatcher>REQUEST</dispatcher>
    <dispatcher>FORWARD</dispatcher>
  </filter-mapping>

  <filter>
    <filter-name>tcp-offer</filter-name>
    <filter-class>io.mpreg.web.endpoint.TcpRedirectFilter</filter-class>
    <async-supported>true</async-supported>
  </filter>
  <filter-mapping>
    <filter-name>tcp-offer</filter-name>
    <url-pattern>/ws</url-pattern>
    <url-pattern>/fabric</url-pattern>
    <url-pattern>/federation</url-pattern>
  </filter-mapping>

  <filter>
    <filter-name>takeover</filter-name>
    <filter-class>io.mpreg.web.endpoint.TakeoverFilter</filter-class>
    <async-supported>true</async-supported>
  </filter>
  <filter-mapping>
    <filter-name>takeover</filter-name>
    <url-pattern>/ws</url-pattern>
  </filter-mapping>

  <filter>
    <filter-name>fabric</filter-name>
    <filter-class>io.mpreg.web.endpoint.PeerFilter</filter-class>
    <async-supported>true</async-supported>
  </filter>
  <filter-mapping>
    <filter-name>fabric</filter-name>
    <url-pattern>/fabric</url-pattern>
  </filter-mapping>

  <filter>
    <filter-name>federation</filter-name>
    <filter-class>io.mpreg.web.endpoint.PeerFilter</filter-class>
    <async-supported>true</async-supported>
  </filter>
  <filter-mapping>
    <filter-name>federation</filter-name>
    <url-pattern>/federation</url-pattern>
  </filter-mapping>

  <listener>
    <listener-class>io.mpreg.web.security.CertificateOwners</listener-class>
  </listener>

  <servlet>
    <servlet-name>ticket</servlet-name>
    <servlet-class>io.mpreg.web.security.TicketServlet</servlet-class>
  </servlet>
  <servlet-mapping>
    <servlet-name>ticket</servlet-name>
    <url-pattern>/api/ticket</url-pattern>
  </servlet-mapping>

  <servlet>
    <servlet-name>rest</servlet-name>
    <servlet-class>io.mpreg.web.rest.RestServlet</servlet-class>
    <async-supported>true</async-supported>
  </servlet>
  <servlet-mapping>
    <servlet-name>rest</servlet-name>
    <url-pattern>/api/v1/*</url-pattern>
    <url-pattern>/metrics</url-pattern>
  </servlet-mapping>

  <welcome-file-list>
    <welcome-file>index.html</welcome-file>
  </welcome-file-list>

  <servlet>
    <servlet-name>access</servlet-name>
    <servlet-class>io.mpreg.web.endpoint.AccessServlet</servlet-class>
  </servlet>
  <servlet-mapping>
    <servlet-name>access</servlet-name>
    <url-pattern>/access</url-pattern>
  </servlet-mapping>

  <servlet>
    <servlet-name>serving</servlet-name>
    <servlet-class>io.mpreg.web.endpoint.ServingServlet</servlet-class>
  </servlet>
  <servlet-mapping>
    <servlet-name>serving</servlet-name>
    <url-pattern>/serving</url-pattern>
  </servlet-mapping>

  <servlet>
    <servlet-name>error</servlet-name>
    <servlet-class>io.mpreg.web.ErrorServlet</servlet-class>
  </servlet>
  <servlet-mapping>
    <servlet-name>error</servlet-name>
    <url-pattern>/error</url-pattern>
  </servlet-mapping>
  <error-page>
    <location>/error</location>
  </error-page>

  <!-- The server configuration can override this method; see docs/how-to/secure.md. -->
  <login-config>
    <auth-method>BASIC</auth-method>
    <realm-name>mpreg</realm-name>
  </login-config>

  <security-role>
    <role-name>mpreg-admin</role-name>
  </security-role>
  <security-role>
    <role-name>mpreg-operator</role-name>
  </security-role>
  <security-role>
    <role-name>mpreg-viewer</role-name>
  </security-role>
  <security-role>
    <role-name>mpreg-client</role-name>
  </security-role>
  <security-role>
    <role-name>mpreg-public-page</role-name>
  </security-role>
  <security-role>
    <role-name>mpreg-federation</role-name>
  </security-role>
</web-app>
