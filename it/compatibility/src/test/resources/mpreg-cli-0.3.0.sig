io.mpreg.cli.Main method main(java.lang.String[]) public static void
