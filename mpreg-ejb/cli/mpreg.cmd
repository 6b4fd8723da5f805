@java %MPREG_JAVA_OPTS% -jar "%~dp0mpreg-cli.jar" %*
