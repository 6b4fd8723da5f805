<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.mpreg</groupId>
    <artifactId>mpreg</artifactId>
    <version>0.6.0</version>
  </parent>
  <artifactId>mpreg-ear</artifactId>
  <packaging>ear</packaging>
  <name>MPREG :: EAR</name>
  <description>The deployable archive; the API comes from the server's library or module</description>

  <properties>
    <sources.skip>false</sources.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.mpreg</groupId>
      <artifactId>mpreg-ejb</artifactId>
      <type>ejb</type>
    </dependency>
    <dependency>
      <groupId>io.mpreg</groupId>
      <artifactId>mpreg-ejb</artifactId>
      <version>${project.version}</version>
      <classifier>health</classifier>
    </dependency>
    <dependency>
      <groupId>io.mpreg</groupId>
      <artifactId>mpreg-web</artifactId>
      <type>war</type>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-jdk14</artifactId>
      <scope>runtime</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>mpreg</finalName>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>third-party-notices</id>
            <phase>prepare-package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <path id="bundled">
                  <path refid="maven.runtime.classpath"/>
                  <fileset dir="../mpreg-web/target" includes="dependency/**/*.js,mpreg-web/WEB-INF/lib/*"/>
                </path>
                <java classname="io.mpreg.packaging.ThirdPartyNotices" classpath="${io.mpreg:mpreg-packaging:jar}" fork="true" failonerror="true">
                  <arg file="${project.build.directory}/${project.build.finalName}/META-INF/THIRD-PARTY.txt"/>
                  <arg value="mpreg.ear"/>
                  <arg pathref="bundled"/>
                </java>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-ear-plugin</artifactId>
        <configuration>
          <version>10</version>
          <applicationName>mpreg</applicationName>
          <initializeInOrder>true</initializeInOrder>
          <defaultLibBundleDir>lib</defaultLibBundleDir>
          <skinnyWars>true</skinnyWars>
          <outputFileNameMapping>@{artifactId}@.@{extension}@</outputFileNameMapping>
          <security>
            <security-role><role-name>mpreg-admin</role-name></security-role>
            <security-role><role-name>mpreg-operator</role-name></security-role>
            <security-role><role-name>mpreg-viewer</role-name></security-role>
            <security-role><role-name>mpreg-client</role-name></security-role>
            <security-role><role-name>mpreg-public-page</role-name></security-role>
            <security-role><role-name>mpreg-federation</role-name></security-role>
          </security>
          <modules>
            <ejbModule>
              <groupId>io.mpreg</groupId>
              <artifactId>mpreg-ejb</artifactId>
            </ejbModule>
            <jarModule>
              <groupId>io.mpreg</groupId>
              <artifactId>mpreg-ejb</artifactId>
              <classifier>health</classifier>
              <bundleFileName>mpreg-health.jar</bundleFileName>
            </jarModule>
            <webModule>
              <groupId>io.mpreg</groupId>
              <artifactId>mpreg-web</artifactId>
              <contextRoot>/mpreg</contextRoot>
            </webModule>
          </modules>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Always active in a clone. The published POM leaves out these modules, which no repository has. -->
    <profile>
      <id>unpublished</id>
      <activation>
        <file><exists>${basedir}/src</exists></file>
      </activation>
      <dependencies>
        <dependency>
          <groupId>io.mpreg</groupId>
          <artifactId>mpreg-packaging</artifactId>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
