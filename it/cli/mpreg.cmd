@java %MPREG_JAVA_OPTS% -jar "%~dp0..\..\mpreg-ejb\cli\target\mpreg-cli.jar" %*
