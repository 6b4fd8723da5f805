package io.mpreg.reference;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.sun.source.doctree.DocCommentTree;
import com.sun.source.doctree.DocTree;
import com.sun.source.doctree.LinkTree;
import com.sun.source.doctree.LiteralTree;
import com.sun.source.doctree.ParamTree;
import com.sun.source.doctree.StartElementTree;
import com.sun.source.doctree.TextTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.DocTrees;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * A declaration in the sources of the API or the engine, with its Javadoc as Markdown. A path such
 * as {@code docs/how-to/rpc.md} in a comment becomes a link.
 *
 * @param owner the binary name of the declared class, or of the class that has the declared member
 * @param name the name of the member; empty for a class
 * @param blocks the paragraphs, list items and parameter descriptions of the comment
 */
record Javadoc(String owner, String name, Tree declaration, List<String> blocks) {
    private static final List<Path> SOURCES =
            Stream.concat(
                            Stream.of("core", "client", "cdi").map(part -> "mpreg-api/" + part),
                            Stream.of(
                                            "core",
                                            "journal",
                                            "cluster",
                                            "cache",
                                            "queue",
                                            "pubsub",
                                            "rpc",
                                            "federation",
                                            "node",
                                            ".")
                                    .map(part -> "mpreg-ejb/" + part))
                    .map(module -> ReferencePage.ROOT.resolve(module).resolve("src/main/java"))
                    .toList();
    private static final String BREAK = "\0";

    /** Returns the whole comment; fails if there is none. */
    String text() {
        if (blocks.isEmpty()) {
            throw new AssertionError(owner + " " + name + " needs Javadoc for the reference");
        }
        return String.join(" ", blocks);
    }

    /** Returns the members of a top-level type in the order of the source. */
    static List<Javadoc> members(Class<?> type) {
        String file = type.getName().replace('.', '/') + ".java";
        return parse(
                        SOURCES.stream()
                                .map(root -> root.resolve(file))
                                .filter(Files::exists)
                                .toList())
                .stream()
                .filter(doc -> doc.owner.equals(type.getName()) && !doc.name.isEmpty())
                .toList();
    }

    /** Returns the constants of an enum, indexed by their ordinals. */
    static List<Javadoc> constants(Class<? extends Enum<?>> type) {
        return members(type).subList(0, type.getEnumConstants().length);
    }

    /** Returns the declarations of all source files in which the pattern occurs. */
    static List<Javadoc> inFilesWith(String regex) throws IOException {
        Pattern pattern = Pattern.compile(regex);
        List<Path> found = new ArrayList<>();
        for (Path root : SOURCES) {
            try (Stream<Path> files = Files.walk(root)) {
                for (Path file : files.filter(path -> path.toString().endsWith(".java")).toList()) {
                    if (pattern.matcher(Files.readString(file)).find()) {
                        found.add(file);
                    }
                }
            }
        }
        // By package, whichever module has it.
        found.sort(
                Comparator.comparing(file -> file.toString().replaceFirst(".*src.main.java", "")));
        return parse(found);
    }

    private static List<Javadoc> parse(List<Path> sources) {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, UTF_8)) {
            JavacTask task =
                    (JavacTask)
                            compiler.getTask(
                                    null,
                                    files,
                                    null,
                                    List.of("-proc:none"),
                                    null,
                                    files.getJavaFileObjectsFromPaths(sources));
            List<Javadoc> all = new ArrayList<>();
            for (CompilationUnitTree unit : task.parse()) {
                for (Tree type : unit.getTypeDecls()) {
                    collect(
                            DocTrees.instance(task),
                            new TreePath(new TreePath(unit), type),
                            unit.getPackageName().toString(),
                            all);
                }
            }
            return all;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void collect(DocTrees trees, TreePath path, String owner, List<Javadoc> all) {
        DocCommentTree comment = trees.getDocCommentTree(path);
        List<String> blocks = comment == null ? List.of() : blocks(comment);
        if (path.getLeaf() instanceof ClassTree type) {
            boolean nested = path.getParentPath().getLeaf() instanceof ClassTree;
            String name = owner + (nested ? "$" : ".") + type.getSimpleName();
            all.add(new Javadoc(name, "", type, blocks));
            type.getMembers()
                    .forEach(member -> collect(trees, new TreePath(path, member), name, all));
        } else if (path.getLeaf() instanceof MethodTree method) {
            all.add(new Javadoc(owner, method.getName().toString(), method, blocks));
        } else if (path.getLeaf() instanceof VariableTree field) {
            all.add(new Javadoc(owner, field.getName().toString(), field, blocks));
        }
    }

    private static List<String> blocks(DocCommentTree comment) {
        String text = markdown(comment.getFullBody()) + markdown(comment.getBlockTags());
        return Stream.of(text.split(BREAK))
                .map(block -> block.replaceAll("\\s+", " ").strip())
                .filter(block -> !block.isEmpty())
                .toList();
    }

    private static String markdown(List<? extends DocTree> trees) {
        return trees.stream().map(Javadoc::markdown).collect(joining());
    }

    private static String markdown(DocTree tree) {
        return switch (tree.getKind()) {
            case TEXT -> ((TextTree) tree).getBody();
            case CODE, LITERAL -> codeOrLink(((LiteralTree) tree).getBody().getBody().strip());
            case LINK, LINK_PLAIN -> label((LinkTree) tree);
            case PARAM -> BREAK + markdown(((ParamTree) tree).getDescription());
            case START_ELEMENT ->
                    ((StartElementTree) tree).getName().toString().matches("p|li") ? BREAK : "";
            case END_ELEMENT, SINCE, SEE, THROWS, RETURN -> "";
            default -> tree.toString();
        };
    }

    private static String label(LinkTree link) {
        return link.getLabel().isEmpty()
                ? ReferencePage.code(
                        link.getReference()
                                .getSignature()
                                .replaceAll("^([a-z]+\\.)+|^#|\\(.*", "")
                                .replace('#', '.'))
                : markdown(link.getLabel());
    }

    private static String codeOrLink(String text) {
        if (!text.startsWith("docs/")) {
            return ReferencePage.code(text);
        }
        return "["
                + heading(text)
                + "]("
                + text.replace("docs/reference/", "").replace("docs/", "../")
                + ")";
    }

    /** Returns the heading that a link leads to, which is the page's title without an anchor. */
    private static String heading(String link) {
        String[] parts = link.split("#", 2);
        try (Stream<String> lines = Files.lines(ReferencePage.ROOT.resolve(parts[0]))) {
            return lines.filter(line -> line.matches("#+ .*"))
                    .map(line -> line.replaceFirst("#+ ", ""))
                    .filter(title -> parts.length == 1 || anchor(title).equals(parts[1]))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError(link + " leads to no heading"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String anchor(String heading) {
        return heading.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-');
    }
}
