package io.mpreg.api.cdi.lock;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * The signs that a bean reads rows with a lock, so that it needs no warning. A class file has each
 * constant and text that its code uses.
 */
final class LockingReads {

    private static final Pattern OF_JPA = Pattern.compile("PESSIMISTIC_");
    private static final Pattern ANY = Pattern.compile("PESSIMISTIC_|(?i:FOR\\s+UPDATE)");

    private LockingReads() {}

    static boolean byJpa(Class<?> bean) {
        return has(bean, OF_JPA);
    }

    static boolean byJpaOrSql(Class<?> bean) {
        return has(bean, ANY);
    }

    private static boolean has(Class<?> bean, Pattern sign) {
        try (InputStream file =
                bean.getResourceAsStream("/" + bean.getName().replace('.', '/') + ".class")) {
            return file != null
                    && sign.matcher(new String(file.readAllBytes(), StandardCharsets.ISO_8859_1))
                            .find();
        } catch (IOException unknown) {
            return false;
        }
    }
}
