package io.mpreg.bench.server.deploy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;

/**
 * The features of Open Liberty that an archive needs, found by the names of its files and by the
 * APIs that its classes and descriptors mention. The whole platform would bring the server's own
 * broker, and a much longer start.
 */
final class LibertyFeatures {

    static final String CHANNELS = "mpReactiveMessaging-3.0";
    static final String MESSAGE_DRIVEN = "mdb-4.0";

    /** Stands among the features for the shared library with MPREG's API. */
    static final String MPREG_API = "mpreg-api";

    /** A class has its names at its start, so the rest of a huge file is not searched. */
    private static final int SEARCHED_BYTES = 4 << 20;

    /** A library in a WAR in an EAR. */
    private static final int MAX_DEPTH = 2;

    private static final List<Sign> SIGNS =
            List.of(
                    sign("persistence-3.1", "/persistence\\.xml", "jakarta/persistence/"),
                    sign("pages-3.1", "\\.(jspx?|tagx?)", "jakarta/servlet/jsp/"),
                    sign("faces-4.0", "\\.xhtml|/faces-config\\.xml", "jakarta/faces/"),
                    sign("beanValidation-3.0", "/validation\\.xml", "jakarta/validation/"),
                    sign("batch-2.1", "/batch-jobs/.*", "jakarta/batch/"),
                    api("expressionLanguage-5.0", "jakarta/el/"),
                    api("jsonp-2.1", "jakarta/json/"),
                    api("xmlBinding-4.0", "jakarta/xml/bind/"),
                    api("xmlWS-4.0", "jakarta/xml/ws/", "jakarta/jws/"),
                    api("mail-2.1", "jakarta/mail/"),
                    api("managedBeans-2.0", "jakarta/annotation/ManagedBean"),
                    api(CHANNELS, "org/eclipse/microprofile/reactive/messaging/"),
                    api(MPREG_API, "io/mpreg/api/", "org/eclipse/microprofile/reactive/messaging/"),
                    api(MESSAGE_DRIVEN, "jakarta/ejb/MessageDriven", "<message-driven"),
                    api("mpRestClient-3.0", "org/eclipse/microprofile/rest/client/"),
                    api("enterpriseBeansRemote-4.0", "jakarta/ejb/Remote", "<business-remote>"),
                    api("enterpriseBeansHome-4.0", "jakarta/ejb/EJBLocalHome"),
                    api(
                            "enterpriseBeansPersistentTimer-4.0",
                            "jakarta/ejb/Schedule",
                            "jakarta/ejb/TimerService"),
                    api(
                            "appSecurity-5.0",
                            "jakarta/security/enterprise/",
                            "jakarta/annotation/security/",
                            "jakarta/servlet/annotation/ServletSecurity",
                            "<security-constraint"));

    /** The evidence that a feature is used: the end of a file's name, or a text in a file. */
    private record Sign(String feature, Pattern file, List<String> texts) {}

    private final Set<String> found = new TreeSet<>(Set.of("jndi-1.0"));

    private LibertyFeatures() {}

    private static Sign sign(String feature, String fileEnd, String... texts) {
        return new Sign(feature, Pattern.compile("(" + fileEnd + ")$"), List.of(texts));
    }

    private static Sign api(String feature, String... texts) {
        return sign(feature, "(?!)", texts);
    }

    static Set<String> of(Path archive) throws IOException {
        LibertyFeatures features = new LibertyFeatures();
        try (ZipFile zip = new ZipFile(archive.toFile(), ISO_8859_1)) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                try (InputStream in = zip.getInputStream(entry)) {
                    features.search(entry.getName(), in, 0);
                } catch (IOException e) {
                    throw new IOException(entry.getName() + ": " + e.getMessage(), e);
                }
            }
        }
        return Collections.unmodifiableSet(features.found);
    }

    private void search(String name, InputStream in, int depth) throws IOException {
        if (depth < MAX_DEPTH && (name.endsWith(".jar") || name.endsWith(".war"))) {
            ZipInputStream inner = new ZipInputStream(in, ISO_8859_1);
            for (ZipEntry entry = inner.getNextEntry();
                    entry != null;
                    entry = inner.getNextEntry()) {
                search(entry.getName(), inner, depth + 1);
            }
            return;
        }
        String text =
                name.endsWith(".class") || name.endsWith(".xml")
                        ? new String(in.readNBytes(SEARCHED_BYTES), ISO_8859_1)
                        : "";
        for (Sign sign : SIGNS) {
            if (!found.contains(sign.feature)
                    && (sign.file.matcher(name).find()
                            || sign.texts.stream().anyMatch(text::contains))) {
                found.add(sign.feature);
            }
        }
    }
}
