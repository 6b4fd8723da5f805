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
  <artifactId>mpreg-api</artifactId>
  <name>MPREG :: API</name>
  <description>The client interfaces, the wire codecs and the remote client</description>

  <properties>
    <module.name>io.mpreg.api</module.name>
    <maven.javadoc.skip>false</maven.javadoc.skip>
    <sources.skip>false</sources.skip>
    <sources.includes>core/src/main/**,client/src/main/**,cdi/src/main/**</sources.includes>
  </properties>

  <dependencies>
    <dependency>
      <groupId>jakarta.platform</groupId>
      <artifactId>jakarta.jakartaee-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.eclipse.microprofile.config</groupId>
      <artifactId>microprofile-config-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.jetbrains</groupId>
      <artifactId>annotations</artifactId>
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
    <plugins>
      <!-- One jar is released, with the classes of the three parts. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>parts</id>
            <phase>compile</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <sync todir="${project.build.outputDirectory}">
                  <fileset dir="core/target/classes"/>
                  <fileset dir="client/target/classes"/>
                  <fileset dir="cdi/target/classes"/>
                </sync>
              </target>
            </configuration>
          </execution>
        </executions>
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
        <!-- Optional, because this jar contains the classes of its parts. -->
        <dependency>
          <groupId>io.mpreg</groupId>
          <artifactId>mpreg-api-cdi</artifactId>
          <version>${project.version}</version>
          <optional>true</optional>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <configuration>
              <sourcepath>core/src/main/java;client/src/main/java;cdi/src/main/java</sourcepath>
              <excludePackageNames>io.mpreg.wire,io.mpreg.wire.*,io.mpreg.concurrent,io.mpreg.client.*,io.mpreg.api.config,io.mpreg.api.cdi.*,io.mpreg.api.spi,io.mpreg.api.codec.mapping</excludePackageNames>
              <overview>${project.basedir}/src/main/javadoc/overview.html</overview>
              <groups>
                <group>
                  <title>Core</title>
                  <packages>io.mpreg.api:io.mpreg.api.queue:io.mpreg.api.topic:io.mpreg.api.rpc:io.mpreg.api.workflow:io.mpreg.api.cache:io.mpreg.api.lock:io.mpreg.api.schedule</packages>
                </group>
                <group>
                  <title>Advanced</title>
                  <packages>io.mpreg.*</packages>
                </group>
              </groups>
              <!-- The internal types of the other packages. -->
              <sourceFileExcludes>
                <exclude>**/cdi/*Interceptor.java</exclude>
                <exclude>**/cdi/*Producer.java</exclude>
                <exclude>**/cdi/Guarded.java</exclude>
                <exclude>**/cdi/MpregExtension.java</exclude>
                <exclude>**/cdi/Observed*.java</exclude>
                <exclude>**/cdi/Retried.java</exclude>
                <exclude>**/jsonb/JsonbRules.java</exclude>
                <exclude>**/jsonb/RefSerializer.java</exclude>
                <exclude>**/client/ApplicationRuntime.java</exclude>
                <exclude>**/client/DeliveryLeases.java</exclude>
                <exclude>**/client/ErrorWatch.java</exclude>
                <exclude>**/client/FailureRule.java</exclude>
                <exclude>**/client/MonitorLoop.java</exclude>
                <exclude>**/client/NodeFinder.java</exclude>
                <exclude>**/client/Receiver.java</exclude>
                <exclude>**/client/Receivers.java</exclude>
              </sourceFileExcludes>
              <doctitle>MPREG API ${project.version}</doctitle>
              <windowtitle>MPREG API</windowtitle>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- An IDE compiles by itself and packs no parts, so it must see them as dependencies. -->
    <profile>
      <id>ide</id>
      <dependencies>
        <dependency>
          <groupId>io.mpreg</groupId>
          <artifactId>mpreg-api-cdi</artifactId>
          <version>${project.version}</version>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
