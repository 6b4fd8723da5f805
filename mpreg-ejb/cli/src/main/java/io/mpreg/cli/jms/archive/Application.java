package io.mpreg.cli.jms.archive;

import io.mpreg.cli.terminal.CommandFailure;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A WAR, an EAR or an EJB jar, as its modules. */
public final class Application {
    private final Path file;
    private final List<AppModule> clients = new ArrayList<>();
    private final List<AppModule> modules = new ArrayList<>();
    private final Map<String, ClassSummary> classes = new HashMap<>();

    private Application(Path file) {
        this.file = file;
    }

    /** Reads an archive, whose extension gives its kind. */
    public static Application read(Path file) {
        Application application = new Application(file);
        if (Files.isDirectory(file)) {
            throw CommandFailure.wrongUse(file + " is a folder; give the packed application");
        }
        if (!application.fileName().matches("(?is).+\\.[wej]ar")) {
            throw CommandFailure.wrongUse(file + " must be a .war, an .ear or an EJB .jar");
        }
        try (Zip zip = Zip.open(file)) {
            if (application.fileName().toLowerCase(Locale.ROOT).endsWith(".ear")) {
                application.readEar(zip);
            } else {
                application.readModule(zip, application.fileName());
            }
        } catch (IOException e) {
            throw CommandFailure.ofFile(file, e);
        }
        application.modules.forEach(
                module ->
                        module.classes()
                                .forEach(
                                        type ->
                                                application.classes.putIfAbsent(
                                                        type.name(), type)));
        return application;
    }

    private void readModule(Zip zip, String name) throws IOException {
        boolean web = name.toLowerCase(Locale.ROOT).endsWith(".war");
        modules.add(new AppModule(web ? AppModule.Type.WEB : AppModule.Type.EJB, zip, name));
    }

    private void readEar(Zip zip) throws IOException {
        AppModule root = new AppModule(AppModule.Type.EAR, zip, fileName());
        Optional<XmlElement> declared = root.descriptor("application.xml").map(Descriptor::root);
        String libraries =
                declared.filter(xml -> !xml.children("library-directory").isEmpty())
                        .map(xml -> xml.text("library-directory").replaceAll("^/|/$", ""))
                        .orElse("lib");
        List<String> names =
                declared.map(Application::moduleFiles)
                        .filter(listed -> !listed.isEmpty())
                        .orElseGet(
                                () ->
                                        zip.names().stream()
                                                .filter(name -> name.matches(".+\\.[wj]ar"))
                                                .filter(name -> !name.startsWith(libraries + "/"))
                                                .toList());
        for (String name : names) {
            if (!zip.has(name)) {
                throw CommandFailure.wrongUse(
                        zip.label(name)
                                + " is named by application.xml, but is missing or a folder;"
                                + " pack the module into the EAR");
            }
            try (Zip module = zip.nested(name)) {
                readModule(module, name);
            }
        }
        for (XmlElement module : declared.map(xml -> xml.children("module")).orElse(List.of())) {
            String name = module.text("java").replaceFirst("^/", "");
            if (!name.isEmpty() && zip.has(name) && !names.contains(name)) {
                try (Zip client = zip.nested(name)) {
                    clients.add(new AppModule(AppModule.Type.EJB, client, name));
                }
            }
        }
        if (!libraries.isEmpty()) {
            root.addLibraries(zip, libraries + "/");
        }
        modules.add(root);
    }

    private static List<String> moduleFiles(XmlElement application) {
        return application.children("module").stream()
                .map(
                        module ->
                                module.children("web").stream()
                                        .map(web -> web.text("web-uri"))
                                        .findFirst()
                                        .orElse(module.text("ejb")))
                .map(name -> name.replaceFirst("^/", ""))
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
    }

    public String fileName() {
        return String.valueOf(file.getFileName());
    }

    /** Returns the file's name without its extension. */
    public String baseName() {
        return fileName().replaceFirst("\\.[^.]*$", "");
    }

    /** Returns the modules; the root of an EAR is the last. */
    public List<AppModule> modules() {
        return List.copyOf(modules);
    }

    /** Returns the application clients of an EAR, which do not run in the server. */
    public List<AppModule> clients() {
        return List.copyOf(clients);
    }

    /** Returns the root of an EAR. */
    public Optional<AppModule> ear() {
        return modules.stream().filter(module -> module.type() == AppModule.Type.EAR).findFirst();
    }

    public Optional<ClassSummary> find(String className) {
        return Optional.ofNullable(classes.get(className));
    }

    /** Returns a class with its supertypes, as far as the application has their class files. */
    public Set<String> hierarchy(String className) {
        Set<String> found = new LinkedHashSet<>();
        Deque<String> open = new ArrayDeque<>(List.of(className));
        while (!open.isEmpty()) {
            String next = open.remove();
            if (found.add(next)) {
                find(next).ifPresent(type -> open.addAll(type.supertypes()));
            }
        }
        return found;
    }

    /** Returns the descriptors that were changed or added. */
    public List<Descriptor> changes() {
        return modules.stream()
                .flatMap(module -> module.descriptors().stream())
                .filter(Descriptor::isChanged)
                .toList();
    }

    /** Writes a copy of the archive with these changes. */
    public void copyTo(OutputStream out) throws IOException {
        try (Zip zip = Zip.open(file)) {
            zip.copy(changes(), out);
        }
    }
}
