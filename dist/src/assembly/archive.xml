<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>archive</id>
  <formats><format>tar.gz</format></formats>
  <baseDirectory>attune-${project.version}</baseDirectory>
  <fileSets>
    <fileSet>
      <directory>target/attune/bin</directory><outputDirectory>bin</outputDirectory>
      <fileMode>0755</fileMode><directoryMode>0755</directoryMode>
    </fileSet>
    <fileSet>
      <!-- What the launcher keeps beside them fits one machine. -->
      <directory>target/attune</directory><outputDirectory>.</outputDirectory>
      <includes><include>lib/**</include><include>tools/**</include><include>examples/**</include><include>manual/**</include></includes>
      <fileMode>0644</fileMode><directoryMode>0755</directoryMode>
    </fileSet>
    <fileSet>
      <directory>src</directory><outputDirectory>deploy</outputDirectory>
      <includes><include>files/*</include><include>container/*</include><include>helm/**</include><include>kubernetes/*</include><include>monitoring/*</include></includes>
      <fileMode>0644</fileMode><directoryMode>0755</directoryMode>
    </fileSet>
  </fileSets>
</assembly>
