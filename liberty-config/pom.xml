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
  <artifactId>mpreg-liberty-config</artifactId>
  <packaging>pom</packaging>
  <name>MPREG :: Server configuration</name>
  <description>Open Liberty and WildFly, unpacked and prepared for MPREG</description>

  <properties>
    <!-- it/run leaves out the server that it does not start. -->
    <servers.skip-liberty>false</servers.skip-liberty>
    <servers.skip-wildfly>false</servers.skip-wildfly>
  </properties>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>unpack-liberty</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <skip>${servers.skip-liberty}</skip>
              <markersDirectory>${project.basedir}/${servers.folder}/markers</markersDirectory>
              <artifactItems>
                <artifactItem>
                  <groupId>io.openliberty</groupId>
                  <artifactId>openliberty-runtime</artifactId>
                  <version>${liberty.version}</version>
                  <type>zip</type>
                  <outputDirectory>${project.basedir}/${servers.folder}</outputDirectory>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
          <execution>
            <id>unpack-wildfly</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <skip>${servers.skip-wildfly}</skip>
              <markersDirectory>${project.basedir}/${servers.folder}/markers</markersDirectory>
              <artifactItems>
                <artifactItem>
                  <groupId>org.wildfly</groupId>
                  <artifactId>${wildfly.distribution}-dist</artifactId>
                  <version>${wildfly.version}</version>
                  <type>zip</type>
                  <outputDirectory>${project.basedir}/${servers.folder}</outputDirectory>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- The WildFly configuration, made by the script that users run; made again when the script changes. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>prepare-wildfly</id>
            <phase>process-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <skip>${servers.skip-wildfly}</skip>
              <target>
                <property name="wildfly" location="${project.basedir}/${servers.folder}/${wildfly.distribution}-${wildfly.version}"/>
                <property name="script" location="src/main/wildfly/mpreg.cli"/>
                <property name="made" location="${wildfly}/standalone/configuration/standalone-mpreg.xml"/>
                <property name="log" location="${servers.folder}/jboss-cli.out"/>
                <uptodate property="prepared" srcfile="${script}" targetfile="${made}"/>
                <sequential xmlns:if="ant:if" xmlns:unless="ant:unless" unless:set="prepared">
                  <copy file="${wildfly}/standalone/configuration/standalone.xml" tofile="${made}" overwrite="true"/>
                  <chmod dir="${wildfly}/bin" includes="*.sh" perm="755"/>
                  <exec executable="${wildfly}/bin/jboss-cli.sh" output="${log}" resultproperty="status">
                    <env key="JAVA_OPTS" value="-Xmx256m ${short-lived.argLine}"/>
                    <arg value="--file=${script}"/>
                  </exec>
                  <condition property="succeeded">
                    <equals arg1="${status}" arg2="0"/>
                  </condition>
                  <sequential unless:set="succeeded">
                    <!-- The next build would take the file for up to date. -->
                    <delete file="${made}"/>
                    <loadfile property="output" srcfile="${log}"/>
                    <fail message="${script} failed:${line.separator}${output}"/>
                  </sequential>
                  <touch file="${made}"/>
                </sequential>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
