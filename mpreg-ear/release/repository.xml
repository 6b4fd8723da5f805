<?xml version="1.0" encoding="UTF-8"?>
<!-- Writes the Maven repository of the release. The properties come from pom.xml. -->
<project name="repository" default="repository">
  <property name="group" location="${folder}/repository/io/mpreg"/>
  <property name="work" location="${project.build.directory}/repository"/>
  <property name="v" value="${project.version}"/>

  <macrodef name="pom">
    <attribute name="artifact"/>
    <attribute name="module"/>
    <sequential>
      <copy file="${root}/@{module}/target/published.pom" tofile="${group}/@{artifact}/${v}/@{artifact}-${v}.pom"/>
    </sequential>
  </macrodef>

  <macrodef name="publish">
    <attribute name="artifact"/>
    <attribute name="module"/>
    <attribute name="type" default="jar"/>
    <attribute name="extension" default="@{type}"/>
    <sequential>
      <local name="base"/>
      <property name="base" location="${group}/@{artifact}/${v}/@{artifact}-${v}"/>
      <copy file="${io.mpreg:@{artifact}:@{type}}" tofile="${base}.@{extension}"/>
      <pom artifact="@{artifact}" module="@{module}"/>
      <copy file="${root}/@{module}/target/sources.jar" tofile="${base}-sources.jar"/>
      <!-- A public repository wants a Javadoc jar also where there is no API. -->
      <zip destfile="${base}-javadoc.jar" basedir="${work}" includes="README.txt"/>
      <copy todir="${group}/@{artifact}/${v}" overwrite="true">
        <fileset dir="${root}/@{module}/target" includes="@{artifact}-${v}-javadoc.jar"/>
      </copy>
    </sequential>
  </macrodef>

  <target name="repository">
    <delete dir="${work}"/>
    <echo file="${work}/README.txt" message="This artifact has no API of its own. See the Javadoc of mpreg-api."/>

    <publish artifact="mpreg-api" module="mpreg-api"/>
    <publish artifact="mpreg-jms" module="mpreg-api/jms"/>
    <publish artifact="mpreg-jms-rar" module="mpreg-api/rar" type="rar"/>
    <publish artifact="mpreg-jcache" module="mpreg-api/jcache"/>
    <publish artifact="mpreg-sessions" module="mpreg-api/sessions"/>
    <publish artifact="mpreg-reactive" module="mpreg-api/reactive"/>
    <publish artifact="mpreg-test" module="mpreg-ejb/test-kit"/>
    <publish artifact="mpreg-ejb" module="mpreg-ejb" type="ejb" extension="jar"/>
    <publish artifact="mpreg-web" module="mpreg-web" type="war"/>
    <publish artifact="mpreg-ear" module="mpreg-ear" type="ear"/>
    <copy file="${root}/mpreg-ejb/target/mpreg-ejb-${v}-health.jar" todir="${group}/mpreg-ejb/${v}"/>

    <pom artifact="mpreg-installer" module="mpreg-ear/installer"/>
    <copy file="${io.mpreg:mpreg-installer:zip}" tofile="${group}/mpreg-installer/${v}/mpreg-installer-${v}.zip"/>
    <pom artifact="mpreg-bom" module="mpreg-ear/bom"/>

    <fileset id="published" dir="${group}" excludes="**/*.sha1,**/*.md5"/>
    <checksum algorithm="SHA-1" fileext=".sha1"><fileset refid="published"/></checksum>
    <checksum algorithm="MD5" fileext=".md5"><fileset refid="published"/></checksum>
  </target>
</project>
