@echo off
rem Runs the MPREG command line, whose jar is beside this script.
setlocal
set "JAVA=java"
if defined JAVA_HOME set "JAVA=%JAVA_HOME%\bin\java"
"%JAVA%" %MPREG_JAVA_OPTS% -jar "%~dp0mpreg-cli.jar" %*
exit /b %ERRORLEVEL%
