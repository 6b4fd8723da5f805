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

  <artifactId>mpreg-jms-rar</artifactId>
  <packaging>rar</packaging>
  <name>MPREG :: Resource adapter</name>
  <description>The provider of Jakarta Messaging, for Open Liberty and WildFly</description>

  <properties>
    <sources.skip>false</sources.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.mpreg</groupId>
      <artifactId>mpreg-jms</artifactId>
      <version>${project.version}</version>
      <exclusions>
        <!-- The server has both APIs, and shares MPREG's with the node. -->
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <finalName>mpreg-jms</finalName>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-rar-plugin</artifactId>
        <configuration>
          <includeJar>false</includeJar>
          <archive>
            <manifestEntries>
              <!-- On WildFly the classes come from this module, which applications see too. -->
              <Dependencies>mpreg.jms</Dependencies>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
