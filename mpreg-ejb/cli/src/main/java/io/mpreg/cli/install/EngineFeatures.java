package io.mpreg.cli.install;

import io.mpreg.cli.jms.archive.XmlElement;
import io.mpreg.cli.terminal.CommandFailure;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Takes Liberty's messaging engine out of a server's features, and puts it back. While it is there
 * it has the default connection factory, and no drop-in can remove a feature. The edit keeps every
 * other byte of a file.
 */
final class EngineFeatures {
    static final String ENGINE = "messagingServer";

    private static final String BEGIN = "<!-- mpreg install replaces ";
    private static final String END = "<!-- end of mpreg install -->";
    private static final Pattern EDIT = Pattern.compile("(?s)" + BEGIN + "(.*?) -->.*?" + END);

    private EngineFeatures() {}

    static void remove(Path file, LibertyConfig config, FeatureChoice features, Plan plan)
            throws IOException {
        XmlText xml = new XmlText(file);
        for (XmlElement feature : xml.root().within("featureManager")) {
            String name = config.text(feature);
            List<String> rest = features.without(name, ENGINE);
            if (!feature.tag().equals("feature") || rest.contains(name)) {
                continue;
            }
            // The former element is kept in a comment, which cannot hold two hyphens.
            if (xml.source(feature).contains("--")) {
                throw CommandFailure.wrongUse(
                        file
                                + " has a feature with Liberty's messaging engine that cannot be edited; write it as <feature>"
                                + name
                                + "</feature>");
            }
            List<String> pieces = new ArrayList<>();
            pieces.add(BEGIN + xml.source(feature) + " -->");
            rest.forEach(part -> pieces.add("<feature>" + part + "</feature>"));
            pieces.add(END);
            xml.replace(feature, pieces);
        }
        plan.writeXml(file, xml.bytes(), "its features without Liberty's messaging engine");
    }

    static void restore(Path file, Plan plan) throws IOException {
        byte[] present = Files.readAllBytes(file);
        byte[] former = restored(present);
        if (!Arrays.equals(present, former)) {
            plan.writeXml(file, former, "its former features");
        }
    }

    /** Returns the content of a file as it was before the installer's edits. */
    static byte[] restored(byte[] content) {
        Charset charset = XmlText.charsetOf(content);
        return EDIT.matcher(new String(content, charset)).replaceAll("$1").getBytes(charset);
    }
}
