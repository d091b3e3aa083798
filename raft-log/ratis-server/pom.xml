<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.flotilla</groupId>
    <artifactId>flotilla-parent</artifactId>
    <version>0.4.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>flotilla-ratis-server</artifactId>
  <name>Flotilla :: Raft log :: Ratis server</name>
  <!--
    This module has no sources. It holds the classes of ratis-server, which here use a few classes of flotilla-raft-log in the
    place of their own (ADR 0021). CHANGES.txt says so to whoever gets the jar.
  -->

  <properties>
    <relocation.stamp>${project.build.directory}/relocated-${ratis.version}.stamp</relocation.stamp>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.apache.ratis</groupId>
      <artifactId>ratis-client</artifactId>
      <version>${ratis.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.ratis</groupId>
      <artifactId>ratis-metrics-api</artifactId>
      <version>${ratis.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.ratis</groupId>
      <artifactId>ratis-server-api</artifactId>
      <version>${ratis.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.ratis</groupId>
      <artifactId>ratis-server</artifactId>
      <version>${ratis.version}</version>
      <!-- Whoever depends on this module needs the copied classes only. -->
      <optional>true</optional>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <!--
    The classes are copied before the compile phase, so that a compile of raft-log and IDEs find them. They are copied again
    when this file or the library's version changes.
  -->
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>discard-unchecked-classes</id>
            <phase>none</phase>
          </execution>
          <execution>
            <id>check</id>
            <phase>initialize</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <exportAntProperties>true</exportAntProperties>
              <target>
                <ant antfile="../../deploy/src/build/relocation.xml" target="clean"/>
                <available property="relocated" file="${relocation.stamp}"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>unpack</id>
            <phase>process-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <skip>${relocated}</skip>
              <target>
                <ant antfile="../../deploy/src/build/relocation.xml" target="unpack"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <version>3.6.2</version>
        <executions>
          <execution>
            <phase>generate-resources</phase>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <skip>${relocated}</skip>
              <outputFile>${project.build.directory}/relocated.jar</outputFile>
              <artifactSet>
                <includes>
                  <include>org.apache.ratis:ratis-server</include>
                </includes>
                <excludes>
                  <exclude>${project.groupId}:${project.artifactId}</exclude>
                </excludes>
              </artifactSet>
              <filters>
                <filter>
                  <artifact>org.apache.ratis:ratis-server</artifact>
                  <excludes>
                    <exclude>org/apache/ratis/server/impl/StateMachineUpdater*</exclude>
                    <exclude>org/apache/ratis/server/impl/FollowerState*</exclude>
                    <exclude>org/apache/ratis/server/impl/LeaderStateImpl$EventProcessor*</exclude>
                    <exclude>org/apache/ratis/server/impl/LeaderElection$Executor*</exclude>
                    <exclude>org/apache/ratis/server/raftlog/memory/*</exclude>
                    <exclude>org/apache/ratis/server/storage/StorageImplUtils*</exclude>
                    <exclude>META-INF/MANIFEST.MF</exclude>
                  </excludes>
                </filter>
              </filters>
              <relocations>
                <relocation>
                  <pattern>org.apache.ratis.util.PureJavaCrc32C</pattern>
                  <shadedPattern>java.util.zip.CRC32C</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org.apache.ratis.util.Daemon</pattern>
                  <shadedPattern>org.apache.ratis.server.impl.PooledDaemon</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org.apache.ratis.server.impl.StateMachineUpdater</pattern>
                  <shadedPattern>org.apache.ratis.server.impl.Applier</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org.apache.ratis.server.impl.FollowerState</pattern>
                  <shadedPattern>org.apache.ratis.server.impl.ElectionTimer</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org/apache/ratis/server/impl/LeaderStateImpl\$EventProcessor</pattern>
                  <shadedPattern>org/apache/ratis/server/impl/LeaderEvents</shadedPattern>
                  <rawString>true</rawString>
                </relocation>
                <relocation>
                  <pattern>org/apache/ratis/server/impl/LeaderElection\$Executor</pattern>
                  <shadedPattern>org/apache/ratis/server/impl/VoteRequests</shadedPattern>
                  <rawString>true</rawString>
                </relocation>
                <relocation>
                  <pattern>org.apache.ratis.server.raftlog.memory.MemoryRaftLog</pattern>
                  <shadedPattern>io.flotilla.raftlog.raft.ratis.GroupLog</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org.apache.ratis.server.storage.StorageImplUtils</pattern>
                  <shadedPattern>org.apache.ratis.server.storage.StorageFactory</shadedPattern>
                </relocation>
              </relocations>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
