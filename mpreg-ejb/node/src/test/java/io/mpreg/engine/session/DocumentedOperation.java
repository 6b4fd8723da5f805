package io.mpreg.engine.session;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An operation of the protocol as the reference has it.
 *
 * @param fields the fields of its request, with those of the objects inside it
 * @param reply the fields of its reply, likewise
 */
public record DocumentedOperation(String name, List<Field> fields, List<Field> reply) {

    /**
     * A field of a request or a reply.
     *
     * @param path its place, as in {@code commands[0].name}
     * @param form the value as the reference writes it; empty if it says nothing
     */
    public record Field(String path, boolean isOptional, String form) {

        /** The name without its place. */
        public String name() {
            return path.substring(path.lastIndexOf('.') + 1);
        }
    }

    private static final Path REFERENCE = Path.of("../../docs/reference/wire.md");
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");
    private static final Pattern NAME = Pattern.compile("[a-z][a-zA-Z]*(\\.[a-zA-Z]+)*");

    private static final Pattern SAME = Pattern.compile("`([a-zA-Z.]+)` as `([a-zA-Z.]+)`");

    /** All operations in the tables of the reference. */
    public static List<DocumentedOperation> all() throws IOException {
        List<DocumentedOperation> all = new ArrayList<>();
        for (String line : Files.readAllLines(REFERENCE)) {
            if (line.startsWith("| `")) {
                String[] cells = line.substring(1).split("(?<!\\\\)\\|", -1);
                String cell = cells[0];
                List<Field> reply = firstObject(cells[1]);
                Matcher same = SAME.matcher(cell);
                while (same.find()) {
                    all.add(
                            new DocumentedOperation(
                                    same.group(1), find(all, same.group(2)), reply));
                }
                all.addAll(row(same.replaceAll(""), reply));
            }
        }
        return all;
    }

    List<String> requestNames() {
        return topLevel(fields);
    }

    List<String> replyNames() {
        return topLevel(reply);
    }

    private static List<String> topLevel(List<Field> fields) {
        return fields.stream().map(Field::path).filter(path -> !path.contains(".")).toList();
    }

    private static List<Field> firstObject(String cell) {
        List<Field> fields = new ArrayList<>();
        CODE.matcher(cell.replace("\\|", "|"))
                .results()
                .map(code -> code.group(1))
                .filter(text -> text.startsWith("{"))
                .findFirst()
                .ifPresent(object -> fields("", object, fields));
        return fields;
    }

    private static List<Field> find(List<DocumentedOperation> all, String name) {
        return all.stream()
                .filter(operation -> operation.name().equals(name))
                .findFirst()
                .orElseThrow()
                .fields();
    }

    /* A request is one or several names, and the object that all of them take. */
    private static List<DocumentedOperation> row(String cell, List<Field> reply) {
        List<DocumentedOperation> all = new ArrayList<>();
        List<String> names = new ArrayList<>();
        Matcher code = CODE.matcher(cell.replace("\\|", "|"));
        while (code.find()) {
            String text = code.group(1);
            if (NAME.matcher(text).matches()) {
                names.add(text);
            } else if (text.startsWith("{")) {
                List<Field> fields = new ArrayList<>();
                fields("", text, fields);
                names.forEach(name -> all.add(new DocumentedOperation(name, fields, reply)));
                names.clear();
            }
        }
        return all;
    }

    private static void fields(String place, String object, List<Field> found) {
        String last = "";
        for (String part : parts(object.substring(1, object.length() - 1))) {
            if (part.startsWith("...")
                    || part.startsWith("\"")
                    || part.isEmpty()
                    || part.equals("false")) {
                continue;
            }
            int colon = part.indexOf(':');
            String name = (colon < 0 ? part : part.substring(0, colon)).strip();
            String form = colon < 0 ? "" : part.substring(colon + 1).strip();
            last = place + name.replace("?", "");
            found.add(new Field(last, name.endsWith("?"), form));
            if (form.startsWith("[{")) {
                fields(last + "[0].", form.substring(1, form.length() - 1), found);
            } else if (form.startsWith("{") && form.indexOf('?') > 0) {
                fields(last + ".", form, found);
            }
        }
    }

    /*
     * Splits at commas and bars outside brackets and quotes.
     */
    private static List<String> parts(String text) {
        List<String> parts = new ArrayList<>();
        int depth = 0;
        int begin = 0;
        boolean quoted = false;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            quoted ^= c == '"';
            depth += c == '{' || c == '[' ? 1 : c == '}' || c == ']' ? -1 : 0;
            if (depth == 0 && !quoted && (c == ',' || c == '|')) {
                parts.add(text.substring(begin, i).strip());
                begin = i + 1;
            }
        }
        parts.add(text.substring(begin).strip());
        return parts;
    }
}
