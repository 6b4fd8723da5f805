<?xml version="1.0" encoding="UTF-8"?>
<!-- Writes the Maven repository of the release. The properties come from pom.xml. -->
<project name="repository" default="repository">
  <property name="group" location="${folder}/repository/io/mpreg"/>
  <property name="work" location="${project.build.directory}/repository"/>
  <property name="v" value="${project.version}"/>

  <!-- A POM without dependencies, with the same developers, licence and addresses as the others. -->
  <macrodef name="pom">
    <attribute name="artifact"/>
    <attribute name="title"/>
    <attribute name="text"/>
    <attribute name="rest" default=""/>
    <sequential>
      <copy file="${root}/target/published.pom" tofile="${group}/@{artifact}/${v}/@{artifact}-${v}.pom" encoding="UTF-8">
        <filterchain>
          <replacestring from=">mpreg&lt;/artifactId" to=">@{artifact}&lt;/artifactId"/>
          <replacestring from=">MPREG&lt;/name" to=">MPREG :: @{title}&lt;/name"/>
          <replaceregex pattern="description>.*&lt;" replace="description>@{text}&lt;"/>
          <replacestring from="&lt;/project>" to="@{rest}&lt;/project>"/>
        </filterchain>
      </copy>
    </sequential>
  </macrodef>

  <macrodef name="manage">
    <attribute name="artifact"/>
    <attribute name="type"/>
    <attribute name="more" default=""/>
    <sequential>
      <echo file="${work}/managed" append="true"><![CDATA[      <dependency>
        <groupId>io.mpreg</groupId>
        <artifactId>@{artifact}</artifactId>
        <version>${v}</version>
        <type>@{type}</type>@{more}
      </dependency>
]]></echo>
    </sequential>
  </macrodef>

  <macrodef name="publish">
    <attribute name="artifact"/>
    <attribute name="module"/>
    <attribute name="type" default="jar"/>
    <attribute name="extension" default="@{type}"/>
    <attribute name="sources" default="src/main/**"/>
    <sequential>
      <local name="base"/>
      <property name="base" location="${group}/@{artifact}/${v}/@{artifact}-${v}"/>
      <copy file="${io.mpreg:@{artifact}:@{type}}" tofile="${base}.@{extension}"/>
      <copy file="${root}/@{module}/target/published.pom" tofile="${base}.pom"/>
      <zip destfile="${base}-sources.jar" duplicate="preserve">
        <mappedresources>
          <fileset dir="${root}/@{module}" includes="@{sources}" excludes="cli/**,test-kit/**"/>
          <regexpmapper from="(?:src/main|generated-sources)/[^/]+/(.*)" to="\1" handledirsep="true"/>
        </mappedresources>
      </zip>
      <!-- A public repository wants a Javadoc jar also where there is no API. -->
      <zip destfile="${base}-javadoc.jar" basedir="${work}" includes="README.txt"/>
      <copy todir="${group}/@{artifact}/${v}" overwrite="true">
        <fileset dir="${root}/@{module}/target" includes="@{artifact}-${v}-javadoc.jar"/>
      </copy>
      <manage artifact="@{artifact}" type="@{type}"/>
    </sequential>
  </macrodef>

  <target name="repository">
    <delete dir="${work}"/>
    <echo file="${work}/README.txt" message="This artifact has no API of its own. See the Javadoc of mpreg-api."/>

    <publish artifact="mpreg-api" module="mpreg-api" sources="core/src/main/**,client/src/main/**,cdi/src/main/**"/>
    <publish artifact="mpreg-jms" module="mpreg-api/jms"/>
    <publish artifact="mpreg-jms-rar" module="mpreg-api/rar" type="rar"/>
    <publish artifact="mpreg-jcache" module="mpreg-api/jcache"/>
    <publish artifact="mpreg-sessions" module="mpreg-api/sessions"/>
    <publish artifact="mpreg-reactive" module="mpreg-api/reactive"/>
    <publish artifact="mpreg-test" module="mpreg-ejb/test-kit" sources="src/main/**,target/generated-sources/engine/**"/>
    <publish artifact="mpreg-ejb" module="mpreg-ejb" type="ejb" extension="jar" sources="src/main/**,*/src/main/**"/>
    <publish artifact="mpreg-web" module="mpreg-web" type="war"/>
    <publish artifact="mpreg-ear" module="mpreg-ear" type="ear"/>
    <copy file="${root}/mpreg-ejb/target/mpreg-ejb-${v}-health.jar" todir="${group}/mpreg-ejb/${v}"/>
    <manage artifact="mpreg-ejb" type="jar" more="&lt;classifier>health&lt;/classifier>"/>

    <!-- These modules are inside the published jars, or only serve the build. -->
    <replaceregexp match="\s*&lt;dependency>\s*\S+\s*&lt;artifactId>mpreg-(api-|engine-|packaging).*?&lt;/dependency>" replace="" flags="gs" encoding="UTF-8">
      <fileset dir="${group}" includes="**/*.pom"/>
    </replaceregexp>

    <pom artifact="mpreg-installer" title="Installer" text="The command line with the files that it installs, as a zip"/>
    <zip destfile="${group}/mpreg-installer/${v}/mpreg-installer-${v}.zip" basedir="${folder}"
         includes="bin/mpreg-cli.jar,*.?ar,liberty/**,wildfly/**" excludes="*-javadoc.jar"/>
    <manage artifact="mpreg-installer" type="zip"/>

    <loadfile property="managed" srcFile="${work}/managed"/>
    <pom artifact="mpreg-bom" title="BOM" text="The versions of MPREG's artifacts"
         rest="  &lt;dependencyManagement>&#10;    &lt;dependencies>&#10;${managed}    &lt;/dependencies>&#10;  &lt;/dependencyManagement>&#10;"/>

    <fileset id="published" dir="${group}" excludes="**/*.sha1,**/*.md5"/>
    <checksum algorithm="SHA-1" fileext=".sha1"><fileset refid="published"/></checksum>
    <checksum algorithm="MD5" fileext=".md5"><fileset refid="published"/></checksum>
  </target>
</project>
