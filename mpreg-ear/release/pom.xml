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
  <artifactId>mpreg-release</artifactId>
  <packaging>pom</packaging>
  <name>MPREG :: Release</name>
  <description>The zip with everything that an installation needs</description>

  <dependencies>
    <dependency>
      <groupId>io.mpreg</groupId>
      <artifactId>mpreg-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.mpreg</groupId>
      <artifactId>mpreg-jms</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.mpreg</groupId>
      <artifactId>mpreg-jms-rar</artifactId>
      <type>rar</type>
    </dependency>
    <dependency>
      <groupId>io.mpreg</groupId>
      <artifactId>mpreg-jcache</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.mpreg</groupId>
      <artifactId>mpreg-sessions</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.mpreg</groupId>
      <artifactId>mpreg-reactive</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.mpreg</groupId>
      <artifactId>mpreg-ear</artifactId>
      <type>ear</type>
    </dependency>
    <dependency>
      <groupId>io.mpreg</groupId>
      <artifactId>mpreg-installer</artifactId>
      <version>${project.version}</version>
      <type>zip</type>
    </dependency>
    <dependency>
      <groupId>io.mpreg</groupId>
      <artifactId>mpreg-bom</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
    </dependency>
    <dependency>
      <groupId>io.mpreg</groupId>
      <artifactId>mpreg-test</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.mpreg</groupId>
      <artifactId>mpreg-packaging</artifactId>
    </dependency>
    <dependency>
      <groupId>io.mpreg</groupId>
      <artifactId>mpreg-web</artifactId>
      <type>war</type>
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
                <property name="root" location="../.."/>
                <property name="release" value="mpreg-${project.version}"/>
                <property name="folder" location="${project.build.directory}/${release}"/>
                <delete dir="${folder}"/>
                <delete file="${folder}.zip"/>
                <unzip src="${io.mpreg:mpreg-installer:zip}" dest="${folder}"/>
                <copy file="${root}/mpreg-api/target/mpreg-api-${project.version}-javadoc.jar" tofile="${folder}/mpreg-api-javadoc.jar"/>
                <copy file="${root}/mpreg-web/target/mpreg-${project.version}.tgz" todir="${folder}/npm"/>
                <copy todir="${folder}/bin">
                  <fileset dir="${root}/mpreg-ejb/cli/src/main/bin"/>
                </copy>
                <copy todir="${folder}">
                  <fileset dir="${root}/liberty-config/src/main"/>
                  <fileset dir="${root}" includes="README.md,docs/**"/>
                </copy>
                <copy todir="${folder}/ddl">
                  <fileset dir="${root}/mpreg-api/cdi/src/main/resources/META-INF/mpreg/ddl"/>
                </copy>
                <concat destfile="${folder}/THIRD-PARTY.txt" binary="true">
                  <zipentry zipfile="${folder}/mpreg.ear" name="META-INF/THIRD-PARTY.txt"/>
                  <zipentry zipfile="${folder}/bin/mpreg-cli.jar" name="META-INF/THIRD-PARTY.txt"/>
                </concat>
                <replace file="${folder}/bin/mpreg-local">
                  <replacefilter token="@liberty.version@" value="${liberty.version}"/>
                  <replacefilter token="@wildfly.version@" value="${wildfly.version}"/>
                  <replacefilter token="@h2.version@" value="${h2.version}"/>
                  <replacefilter token="@postgresql.version@" value="${postgresql.version}"/>
                </replace>

                <ant antfile="repository.xml"/>

                <!-- The manual's links follow the files that have moved. Links to samples and benchmarks become text. -->
                <fileset id="manual" dir="${folder}" includes="**/*.md"/>
                <replaceregexp match="(\]\([./]*)(liberty-config/src/main/?|mpreg-api/cdi/src/main/resources/META-INF/mpreg/)" replace="\1" flags="g" encoding="UTF-8">
                  <fileset refid="manual"/>
                </replaceregexp>
                <replaceregexp match="\[([^\]]+)\]\([./]*(it/[^)#]+)[^)]*\)" replace="\1 (`\2` in the sources)" flags="g" encoding="UTF-8">
                  <fileset refid="manual"/>
                </replaceregexp>
                <java classname="io.mpreg.packaging.ManualLinks" classpath="${io.mpreg:mpreg-packaging:jar}" fork="true" failonerror="true">
                  <arg file="${folder}"/>
                </java>

                <!-- One line per file, in the format of sha256sum. -->
                <delete dir="${folder}.sums"/>
                <checksum algorithm="SHA-256" todir="${folder}.sums" pattern="{0}  {3}">
                  <fileset dir="${folder}"/>
                </checksum>
                <concat destfile="${folder}/SHA256SUMS">
                  <sort><fileset dir="${folder}.sums"/></sort>
                  <filterchain><replacestring from="target/${release}/" to=""/></filterchain>
                </concat>
                <delete dir="${folder}.sums"/>
                <chmod dir="${folder}/bin" includes="mpreg,mpreg-local" perm="755"/>

                <zip destfile="${folder}.zip">
                  <zipfileset dir="${folder}" prefix="${release}" excludes="bin/mpreg,bin/mpreg-local"/>
                  <zipfileset dir="${folder}" prefix="${release}" includes="bin/mpreg,bin/mpreg-local" filemode="755"/>
                </zip>
                <checksum file="${folder}.zip" algorithm="SHA-256" fileext=".sha256" pattern="{0}  {1}" forceoverwrite="true"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
