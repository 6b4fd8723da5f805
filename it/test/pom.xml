<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.mpreg</groupId>
    <artifactId>mpreg-it</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>mpreg-test</artifactId>
  <name>MPREG :: Test kit</name>
  <description>A node in memory, on virtual time, for JUnit 5</description>

  <dependencies>
    <!-- The kit's classes. They are in mpreg-ejb/src/test/java/io/mpreg/test, so that the engine's tests can use them without a cycle. -->
    <dependency>
      <groupId>io.mpreg</groupId>
      <artifactId>mpreg-ejb</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.mpreg</groupId>
      <artifactId>mpreg-ejb</artifactId>
      <type>ejb</type>
    </dependency>
    <dependency>
      <groupId>io.mpreg</groupId>
      <artifactId>mpreg-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jboss.weld.se</groupId>
      <artifactId>weld-se-core</artifactId>
    </dependency>
    <dependency>
      <groupId>org.eclipse</groupId>
      <artifactId>yasson</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <artifactSet>
                <includes>
                  <include>io.mpreg:mpreg-ejb:test-jar:tests</include>
                </includes>
              </artifactSet>
              <filters>
                <filter>
                  <artifact>io.mpreg:mpreg-ejb</artifact>
                  <excludes>
                    <exclude>META-INF/**</exclude>
                  </excludes>
                </filter>
              </filters>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
