package io.mpreg.engine.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** The archived data folders of releases. */
public final class Archives {

    private Archives() {}

    /** Unpacks the folders of some nodes from a resource. */
    public static void unpack(String archive, List<String> ids, Path data) throws IOException {
        try (ZipInputStream zip = new ZipInputStream(Archives.class.getResourceAsStream(archive))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (ids.contains(entry.getName().split("/", -1)[0])) {
                    Files.createDirectories(data.resolve(entry.getName()).getParent());
                    Files.copy(zip, data.resolve(entry.getName()));
                }
            }
        }
    }
}
