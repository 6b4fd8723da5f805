package io.mpreg.cli.jms.archive;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A module of an application: its classes and descriptors, with those of its own libraries. */
public final class AppModule {
    /** The kind of a module, with the folder and the name of its standard descriptor. */
    public enum Type {
        WEB("WEB-INF/", "web.xml"),
        EJB("META-INF/", "ejb-jar.xml"),
        /** The root of an EAR, with its libraries. */
        EAR("META-INF/", "application.xml");

        private final String folder;
        private final String standard;

        Type(String folder, String standard) {
            this.folder = folder;
            this.standard = standard;
        }
    }

    private static final String DESCRIPTORS =
            "(web|ejb-jar|application|jboss-(web|ejb3|app)|ibm-(web|ejb-jar|application)-bnd|[^/]*-jms)\\.xml";

    private final Type type;
    private final String archive;
    private final String fileName;
    private final List<Descriptor> descriptors = new ArrayList<>();
    private final List<ClassSummary> ownClasses = new ArrayList<>();
    private final List<ClassSummary> libraryClasses = new ArrayList<>();

    AppModule(Type type, Zip zip, String fileName) throws IOException {
        this.type = type;
        this.archive = zip.path("");
        this.fileName = fileName;
        for (String name : zip.names()) {
            if (name.matches(type.folder + DESCRIPTORS)
                    || name.matches("META-INF/[^/]*-jms\\.xml")) {
                descriptors.add(Descriptor.read(zip, name));
            }
        }
        if (type != Type.EAR) {
            readClasses(zip, type == Type.WEB ? "WEB-INF/classes/" : "", ownClasses);
        }
        if (type == Type.WEB) {
            addLibraries(zip, "WEB-INF/lib/");
        }
    }

    /** Reads the jars of a folder. */
    void addLibraries(Zip zip, String folder) throws IOException {
        for (String name : zip.names()) {
            if (name.startsWith(folder) && name.substring(folder.length()).matches("[^/]+\\.jar")) {
                try (Zip jar = zip.nested(name)) {
                    readClasses(jar, "", libraryClasses);
                    if (type == Type.WEB && jar.has("META-INF/web-fragment.xml")) {
                        descriptors.add(Descriptor.read(jar, "META-INF/web-fragment.xml"));
                    }
                }
            }
        }
    }

    private static void readClasses(Zip zip, String folder, List<ClassSummary> into)
            throws IOException {
        for (String name : zip.names()) {
            // A name with a hyphen or a leading dot is no class: module-info, META-INF/versions,
            // or a resource fork of macOS.
            if (name.startsWith(folder)
                    && name.substring(folder.length()).matches("[^-.]+\\.class")) {
                into.add(ClassSummary.read(zip.label(name), zip.read(name)));
            }
        }
    }

    public Type type() {
        return type;
    }

    /** Returns the module's name in {@code java:global}. */
    public String name() {
        return descriptor(type.standard)
                .map(file -> file.root().text("module-name", "application-name"))
                .filter(name -> !name.isEmpty())
                .orElse(fileName.replaceFirst("\\.[^./]*$", ""));
    }

    /** Returns whether the server ignores the annotations of this module. */
    public boolean ignoresAnnotations() {
        return type != Type.EAR
                && descriptor(type.standard).map(Descriptor::isComplete).orElse(false);
    }

    /** Returns whether the server ignores the annotations that declare beans. */
    public boolean ignoresBeanAnnotations() {
        return descriptor("ejb-jar.xml").map(Descriptor::isComplete).orElse(ignoresAnnotations());
    }

    public List<Descriptor> descriptors() {
        return List.copyOf(descriptors);
    }

    /** Returns a file of {@code WEB-INF} or {@code META-INF}. */
    public Optional<Descriptor> descriptor(String name) {
        return descriptors.stream()
                .filter(file -> file.path().equals(archive + type.folder + name))
                .findFirst();
    }

    /** Returns such a file, which is added with the given content if the module has none. */
    public Descriptor descriptor(String name, String empty) {
        return descriptor(name)
                .orElseGet(
                        () -> {
                            Descriptor added =
                                    Descriptor.create(archive, type.folder + name, empty);
                            descriptors.add(added);
                            return added;
                        });
    }

    /** Returns the classes that are not in a library. */
    public List<ClassSummary> ownClasses() {
        return List.copyOf(ownClasses);
    }

    public List<ClassSummary> classes() {
        List<ClassSummary> all = new ArrayList<>(ownClasses);
        all.addAll(libraryClasses);
        return all;
    }
}
