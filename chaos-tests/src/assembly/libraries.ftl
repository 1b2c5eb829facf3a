<#-- The pattern names the groups that the shade plugin leaves out of longhaul.jar. -->
<#function bundled library>
  <#return !library.groupId?matches(r"org\.junit\..*|org\.opentest4j|org\.apiguardian|org\.assertj|net\.bytebuddy")>
</#function>
<#macro libraries inJar>
  <#list dependencyMap as entry>
    <#assign library = entry.getKey()>
    <#if bundled(library) == inJar>
${library.groupId}:${library.artifactId}:${library.version}  ${entry.getValue()?join(" OR ")}  ${library.url!""}
    </#if>
  </#list>
</#macro>
Libraries in lib/longhaul.jar
=============================

The folder that is named after a library holds its own license and notice files. NOTICES.txt has the notices that
the libraries' jars lack, and lists the code that they embed. The text of Apache-2.0 is in ../LICENSE.

<@libraries true/>

Further libraries that Maven fetches for the JUnit extension
============================================================

This archive does not contain them.

<@libraries false/>
