package io.mpreg.cli.jms;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mpreg.cli.Main;
import io.mpreg.cli.terminal.Terminal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.io.TempDir;

/** Builds applications, and runs {@code jms configure} on them. */
abstract class Archives {
    @TempDir Path folder;

    /** The files of an archive. */
    static final class Packed {
        private final Map<String, byte[]> files = new LinkedHashMap<>();

        Packed classes(String prefix, Class<?>... types) throws IOException {
            for (Class<?> type : types) {
                String name = type.getName().replace('.', '/') + ".class";
                try (InputStream in = type.getResourceAsStream("/" + name)) {
                    files.put(prefix + name, in.readAllBytes());
                }
            }
            return this;
        }

        Packed with(String name, String text) {
            return with(name, text.getBytes(UTF_8));
        }

        Packed with(String name, Packed inner) throws IOException {
            return with(name, inner.bytes());
        }

        Packed with(String name, byte[] content) {
            files.put(name, content);
            return this;
        }

        byte[] bytes() throws IOException {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
                for (Map.Entry<String, byte[]> file : files.entrySet()) {
                    zip.putNextEntry(new ZipEntry(file.getKey()));
                    zip.write(file.getValue());
                }
            }
            return bytes.toByteArray();
        }
    }

    /** The end of a command, with its drop-in or script. */
    record Run(int exit, String out, String err, String file) {
        /** Returns a file of the script's overlay, without white space between elements. */
        String overlay(String path) {
            Matcher content =
                    Pattern.compile(
                                    Pattern.quote(
                                                    "content=\""
                                                            + path
                                                            + "\":add(content={bytes=bytes{")
                                            + "([^}]*)")
                            .matcher(file);
            return content.find()
                    ? compact(
                            HexFormat.ofDelimiter(",").withPrefix("0x").parseHex(content.group(1)))
                    : "";
        }
    }

    static Packed war(Class<?>... types) throws IOException {
        return new Packed().classes("WEB-INF/classes/", types);
    }

    static Packed jar(Class<?>... types) throws IOException {
        return new Packed().classes("", types);
    }

    static String webXml(String body) {
        return "<web-app xmlns='https://jakarta.ee/xml/ns/jakartaee' version='6.0'>"
                + body
                + "</web-app>";
    }

    Run liberty(Packed war, String... options) throws IOException {
        return configure("shop.war", war.bytes(), "liberty", options);
    }

    Run wildfly(Packed war, String... options) throws IOException {
        return configure("shop.war", war.bytes(), "wildfly", options);
    }

    Run configure(String name, byte[] archive, String server, String... options)
            throws IOException {
        Path file = Files.write(folder.resolve(name), archive);
        List<String> arguments =
                new ArrayList<>(List.of("jms", "configure", file.toString(), "--server", server));
        if (!List.of(options).contains("--out")) {
            arguments.addAll(List.of("--out", folder.resolve("out").toString()));
        }
        arguments.addAll(List.of(options));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int exit =
                Main.run(
                        new Terminal(
                                InputStream.nullInputStream(),
                                out,
                                new PrintStream(err, true, UTF_8),
                                Map.of(),
                                false),
                        arguments.toArray(String[]::new));
        Path written = folder.resolve("out/shop-jms." + (server.equals("liberty") ? "xml" : "cli"));
        return new Run(
                exit,
                out.toString(UTF_8).replaceAll(" +", " "),
                err.toString(UTF_8),
                Files.exists(written) ? compact(Files.readAllBytes(written)) : "");
    }

    /** Returns a file of the amended copy; the path leads through its archives. */
    String copied(String archive, String... path) throws IOException {
        byte[] content = Files.readAllBytes(folder.resolve("out").resolve(archive));
        for (String name : path) {
            try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(content))) {
                ZipEntry entry = zip.getNextEntry();
                while (entry != null && !entry.getName().equals(name)) {
                    entry = zip.getNextEntry();
                }
                content = zip.readAllBytes();
            }
        }
        return compact(content);
    }

    private static String compact(byte[] xml) {
        return new String(xml, UTF_8).replaceAll(">\\s+<", "><");
    }
}
