@echo off
rem Starts Attune on Windows. `attune --help` lists the commands.
rem
rem   JAVA_HOME        the JDK to use; otherwise `java` on PATH
rem   ATTUNE_HEAP      largest heap of `attune server`, such as 2g (default 512m)
rem   ATTUNE_JAVA_OPTS further JVM flags
setlocal DisableDelayedExpansion

rem Java cannot read a path with characters outside the system's code page. Its short form has none.
for %%F in ("%~dp0..") do set "_ATTUNE_HOME=%%~fsF"
set "_ATTUNE_JAVA="
if defined JAVA_HOME for %%F in ("%JAVA_HOME%\bin\java.exe") do set "_ATTUNE_JAVA=%%~fsF"
if not defined JAVA_HOME for %%F in (java.exe) do set "_ATTUNE_JAVA=%%~$PATH:F"
if not exist "%_ATTUNE_JAVA%" goto no_java

set _ATTUNE_FLAGS="@%_ATTUNE_HOME%\lib\launcher\client.options" -Xmx1g
if not defined ATTUNE_HEAP set "ATTUNE_HEAP=512m"
if "%~1"=="server" set _ATTUNE_FLAGS="@%_ATTUNE_HOME%\lib\launcher\server.options" -Xmx%ATTUNE_HEAP%

rem WindowsLauncher reads the arguments from this variable.
set _ATTUNE_COMMAND_LINE=%*
"%_ATTUNE_JAVA%" "@%_ATTUNE_HOME%\lib\launcher\common.options" %_ATTUNE_FLAGS% %ATTUNE_JAVA_OPTS% -cp "%_ATTUNE_HOME%\lib\*;%_ATTUNE_HOME%\tools\*" dev.attune.cli.WindowsLauncher
exit /b %ERRORLEVEL%

:no_java
echo attune: no Java found ^(expected: JDK 25 or newer, by JAVA_HOME or as java on PATH^) 1>&2
exit /b 1
