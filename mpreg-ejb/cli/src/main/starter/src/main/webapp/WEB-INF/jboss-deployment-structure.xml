<!-- WildFly gives the application its copy of the API. -->
<jboss-deployment-structure>
  <deployment>
    <dependencies>
      <module name="mpreg.api" meta-inf="import"/>
    </dependencies>
  </deployment>
</jboss-deployment-structure>
