package io.mpreg.bench.server;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The JVM options for servers that start many times in a row. */
public final class QuickStart {
    private QuickStart() {}

    /** Returns options that record the loaded classes in an archive at an orderly stop. */
    public static List<String> recording(Path archive) {
        return options("-XX:ArchiveClassesAtExit=" + archive);
    }

    /** Returns options that use an archive of classes, if it exists. */
    public static List<String> using(Path archive) {
        return options(Files.exists(archive) ? "-XX:SharedArchiveFile=" + archive : "-Xshare:auto");
    }

    private static List<String> options(String classDataSharing) {
        return List.of(
                "-Xms512m",
                "-XX:MetaspaceSize=256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:CompileThresholdScaling=4",
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:+AllowArchivingWithJavaAgent",
                "-XX:-BytecodeVerificationRemote",
                "-Xlog:disable",
                classDataSharing);
    }
}
