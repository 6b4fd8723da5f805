package io.mpreg.cli.install;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The files of a new project. The templates are the project {@code shop} of the group {@code
 * org.example}.
 *
 * @param repository null if the local Maven repository has MPREG
 */
record Starter(String name, String group, String javaPackage, @Nullable URI repository) {

    private static final List<String> FILES =
            List.of(
                    "README.md",
                    "gitignore",
                    "pom.xml",
                    "src/main/java/shop/Billing.java",
                    "src/main/java/shop/Invoice.java",
                    "src/main/java/shop/Invoices.java",
                    "src/main/java/shop/Order.java",
                    "src/main/java/shop/Orders.java",
                    "src/main/java/shop/RestApplication.java",
                    "src/main/liberty/config/server.xml",
                    "src/main/resources/META-INF/microprofile-config.properties",
                    "src/main/resources/META-INF/persistence.xml",
                    "src/main/resources/META-INF/schema.sql",
                    "src/main/webapp/WEB-INF/jboss-deployment-structure.xml",
                    "src/main/wildfly/database.cli",
                    "src/test/java/shop/OrdersIT.java",
                    "src/test/java/shop/OrdersTest.java",
                    "src/test/resources/arquillian.xml");

    private static final Pattern VARIABLE =
            Pattern.compile("(?<=package )(shop)|\\bshop\\b|org\\.example|REPOSITORY");

    private static final Pattern REPOSITORY_ELEMENTS =
            Pattern.compile("(?s) *<(mpreg\\.repository|repositories)>.*?</\\1>\\R+");

    void writeTo(Path folder) throws IOException {
        for (String file : FILES) {
            try (InputStream template =
                    Objects.requireNonNull(
                            Starter.class.getResourceAsStream("/starter/" + file), file)) {
                String text = new String(template.readAllBytes(), StandardCharsets.UTF_8);
                if (repository == null) {
                    text = REPOSITORY_ELEMENTS.matcher(text).replaceAll("");
                }
                text =
                        VARIABLE.matcher(text)
                                .replaceAll(found -> Matcher.quoteReplacement(value(found)));
                Path target =
                        folder.resolve(
                                file.replace("gitignore", ".gitignore")
                                        .replace("shop", javaPackage.replace('.', '/')));
                Files.createDirectories(Plan.folderOf(target));
                Files.writeString(target, text, StandardOpenOption.CREATE_NEW);
            }
        }
    }

    private String value(MatchResult found) {
        return switch (found.group()) {
            case "shop" -> found.group(1) == null ? name : javaPackage;
            case "org.example" -> group;
            default -> Objects.requireNonNull(repository).toASCIIString().replace("&", "&amp;");
        };
    }
}
