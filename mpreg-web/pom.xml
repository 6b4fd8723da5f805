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
  <artifactId>mpreg-web</artifactId>
  <packaging>war</packaging>
  <name>MPREG :: Web</name>
  <description>The WebSocket endpoint and the browser client</description>

  <properties>
    <javac.lint>-Xlint:all,-processing,-classfile</javac.lint>
    <sources.skip>false</sources.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.mpreg</groupId>
      <artifactId>mpreg-api</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.mpreg</groupId>
      <artifactId>mpreg-ejb</artifactId>
      <type>ejb</type>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>jakarta.platform</groupId>
      <artifactId>jakarta.jakartaee-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit5</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>mpreg-web</finalName>
    <plugins>
      <!-- The libraries of the console. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>preact</id>
            <goals><goal>unpack</goal></goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>org.mvnpm</groupId>
                  <artifactId>htm</artifactId>
                  <version>${htm.version}</version>
                  <includes>**/dist/htm.module.js,**/LICENSE</includes>
                </artifactItem>
                <artifactItem>
                  <groupId>org.webjars.npm</groupId>
                  <artifactId>preact</artifactId>
                  <version>${preact.version}</version>
                  <includes>**/preact.module.js,**/hooks.module.js,**/${preact.version}/LICENSE</includes>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-war-plugin</artifactId>
        <configuration>
          <failOnMissingWebXml>false</failOnMissingWebXml>
          <webResources>
            <resource>
              <directory>${project.build.directory}/webapp</directory>
            </resource>
          </webResources>
          <archive>
            <manifestEntries>
              <Class-Path>mpreg-ejb.jar</Class-Path>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>console-libraries</id>
            <phase>prepare-package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <!-- A bare import would need an inline import map, which the content security policy forbids. -->
                <copy todir="target/webapp/console/lib" flatten="true" encoding="UTF-8">
                  <fileset dir="target/dependency" includes="**/*.module.js"/>
                  <filterchain><replacestring from='from"preact"' to='from"./preact.module.js"'/></filterchain>
                </copy>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>npm-package</id>
            <phase>package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <copy todir="target/npm" overwrite="true" encoding="UTF-8">
                  <fileset dir="src/main/npm"/>
                  <fileset file="src/main/webapp/mpreg.js"/>
                  <filterchain><replacestring from="@version@" to="${project.version}"/></filterchain>
                </copy>
                <tar destfile="target/mpreg-${project.version}.tgz" compression="gzip">
                  <tarfileset dir="target/npm" prefix="package"/>
                </tar>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
