<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.mpreg</groupId>
    <artifactId>mpreg</artifactId>
    <version>0.6.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>mpreg-installer</artifactId>
  <packaging>pom</packaging>
  <name>MPREG :: Installer</name>
  <description>The command line with the files that it installs, as a zip</description>

  <!-- The scope test keeps them from the users of the zip, and out of the published POM. -->
  <dependencies>
    <dependency>
      <groupId>io.mpreg</groupId>
      <artifactId>mpreg-ear</artifactId>
      <version>${project.version}</version>
      <type>ear</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.mpreg</groupId>
      <artifactId>mpreg-api</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.mpreg</groupId>
      <artifactId>mpreg-jms</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.mpreg</groupId>
      <artifactId>mpreg-jms-rar</artifactId>
      <version>${project.version}</version>
      <type>rar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.mpreg</groupId>
      <artifactId>mpreg-jcache</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.mpreg</groupId>
      <artifactId>mpreg-sessions</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.mpreg</groupId>
      <artifactId>mpreg-reactive</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.mpreg</groupId>
      <artifactId>mpreg-cli</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>zip</id>
            <phase>package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <property name="zip" location="${project.build.directory}/mpreg-installer.zip"/>
                <delete file="${zip}"/>
                <zip destfile="${zip}">
                  <zipfileset file="${io.mpreg:mpreg-ear:ear}" fullpath="mpreg.ear"/>
                  <zipfileset file="${io.mpreg:mpreg-api:jar}" fullpath="mpreg-api.jar"/>
                  <zipfileset file="${io.mpreg:mpreg-jms:jar}" fullpath="mpreg-jms.jar"/>
                  <zipfileset file="${io.mpreg:mpreg-jms-rar:rar}" fullpath="mpreg-jms.rar"/>
                  <zipfileset file="${io.mpreg:mpreg-jcache:jar}" fullpath="mpreg-jcache.jar"/>
                  <zipfileset file="${io.mpreg:mpreg-sessions:jar}" fullpath="mpreg-sessions.jar"/>
                  <zipfileset file="${io.mpreg:mpreg-reactive:jar}" fullpath="mpreg-reactive.jar"/>
                  <zipfileset file="../../mpreg-ejb/cli/target/mpreg-cli.jar" prefix="bin"/>
                  <fileset dir="../../liberty-config/src/main" includes="liberty/**,wildfly/**"/>
                </zip>
                <attachartifact file="${zip}" type="zip"/>
                <!-- In a clone, mpreg new looks there for the results of mvn install. -->
                <echo file="${project.build.directory}/local-repository.txt" message="${settings.localRepository}" encoding="UTF-8"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
