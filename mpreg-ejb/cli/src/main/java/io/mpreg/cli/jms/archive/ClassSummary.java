package io.mpreg.cli.jms.archive;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.mpreg.cli.terminal.CommandFailure;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;

/**
 * The parts of a class file that bear on messaging.
 *
 * @param supertypes the superclass, then the interfaces
 * @param lookups the class to which the code casts each constant name that it looks up
 */
public record ClassSummary(
        String name,
        List<String> supertypes,
        List<Annotated> annotations,
        Map<String, String> lookups,
        Set<Trait> traits) {

    /** A thing that the code of a class does. */
    public enum Trait {
        USES_OBJECT_MESSAGES,
        RECEIVES,
        USES_JAVAX_JMS
    }

    private static final Set<String> PLAIN_BODIES =
            Set.of("java.lang.String", "byte[]", "java.util.Map");

    static ClassSummary read(String label, byte[] bytes) {
        try {
            if (!new String(bytes, 0, 4, ISO_8859_1).equals("\u00CA\u00FE\u00BA\u00BE")) {
                throw new IllegalArgumentException("no class file");
            }
            // ASM refuses a version that it does not know, although the parts read here are stable.
            bytes[6] = 0;
            bytes[7] = (byte) Opcodes.V17;
            return summarize(new ClassReader(bytes), new String(bytes, ISO_8859_1));
        } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
            // ASM follows the lengths and the nesting that a file states.
            throw CommandFailure.wrongUse(
                    label + " is no valid class file; build the application again");
        }
    }

    private static ClassSummary summarize(ClassReader reader, String text) {
        List<Annotated> annotations = new ArrayList<>();
        Map<String, String> lookups = new LinkedHashMap<>();
        Set<Trait> traits = EnumSet.noneOf(Trait.class);
        boolean messaging = text.contains("jakarta/jms/");
        if (messaging || text.contains("jakarta/ejb/") || text.contains("/annotation/Resource")) {
            ClassNode node = new ClassNode();
            reader.accept(node, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
            collect(node.visibleAnnotations, "", "", annotations);
            node.fields.forEach(
                    field ->
                            collect(
                                    field.visibleAnnotations,
                                    field.name,
                                    Type.getType(field.desc).getClassName(),
                                    annotations));
            for (MethodNode method : node.methods) {
                collect(method, annotations);
                method.instructions.forEach(
                        instruction -> {
                            if (instruction instanceof MethodInsnNode call) {
                                inspect(call, lookups, traits);
                            }
                        });
            }
        }
        if (text.contains("jakarta/jms/ObjectMessage")) {
            traits.add(Trait.USES_OBJECT_MESSAGES);
        }
        if (!messaging && text.contains("javax/jms/")) {
            traits.add(Trait.USES_JAVAX_JMS);
        }
        return new ClassSummary(
                dotted(reader.getClassName()),
                Stream.concat(
                                Stream.ofNullable(reader.getSuperName()),
                                Stream.of(reader.getInterfaces()))
                        .map(ClassSummary::dotted)
                        .toList(),
                List.copyOf(annotations),
                lookups.isEmpty() ? Map.of() : lookups,
                Set.copyOf(traits));
    }

    private static void collect(MethodNode method, List<Annotated> into) {
        Type[] parameters = Type.getArgumentTypes(method.desc);
        String member =
                method.name.matches("set.+")
                        ? method.name.substring(3, 4).toLowerCase(Locale.ROOT)
                                + method.name.substring(4)
                        : method.name;
        collect(
                method.visibleAnnotations,
                member,
                parameters.length == 1 ? parameters[0].getClassName() : "",
                into);
        if (method.visibleParameterAnnotations != null) {
            for (List<AnnotationNode> ofParameter : method.visibleParameterAnnotations) {
                collect(ofParameter, member, "", into);
            }
        }
    }

    private static void collect(
            @Nullable List<AnnotationNode> nodes,
            String member,
            String type,
            List<Annotated> into) {
        if (nodes != null) {
            nodes.forEach(node -> into.addAll(Annotated.of(node, member, type).unwrapped()));
        }
    }

    private static void inspect(
            MethodInsnNode call, Map<String, String> lookups, Set<Trait> traits) {
        AbstractInsnNode before = call.getPrevious();
        Object constant = before instanceof LdcInsnNode load ? load.cst : null;
        if (call.owner.startsWith("jakarta/jms/")) {
            if (call.desc.contains("Ljava/io/Serializable;")
                    || (call.name.matches("getBody|receiveBody.*")
                            && bodyClass(call) instanceof Type body
                            && !PLAIN_BODIES.contains(body.getClassName()))) {
                traits.add(Trait.USES_OBJECT_MESSAGES);
            }
            if (call.name.matches("create.*(Consumer|Receiver|Subscriber|Browser)")) {
                traits.add(Trait.RECEIVES);
            }
        } else if (call.name.matches("lookup|doLookup")
                && constant instanceof String name
                && call.getNext() instanceof TypeInsnNode cast
                && cast.desc.startsWith("jakarta/jms/")) {
            lookups.put(name, dotted(cast.desc));
        }
    }

    /* The class is the first argument; a timeout may follow it. */
    private static @Nullable Object bodyClass(MethodInsnNode call) {
        AbstractInsnNode argument = call.getPrevious();
        if (argument != null && call.desc.contains(";J)")) {
            argument = argument.getPrevious();
        }
        return argument instanceof LdcInsnNode load ? load.cst : null;
    }

    private static String dotted(String internalName) {
        return internalName.replace('/', '.');
    }

    public String packageName() {
        return name.substring(0, Math.max(0, name.lastIndexOf('.')));
    }

    /** Returns the annotations of a type, on the class and its members. */
    public List<Annotated> annotations(String type) {
        return annotations.stream().filter(found -> found.annotation().equals(type)).toList();
    }
}
