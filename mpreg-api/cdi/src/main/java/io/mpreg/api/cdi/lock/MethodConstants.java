package io.mpreg.api.cdi.lock;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The texts and static fields that a method uses, also in its lambdas and in the methods of its own
 * class that it calls. They are read from the class file (JVM specification, chapter 4), because
 * the API may have no library for that. It looks for the bytes of the few instructions that matter,
 * so in rare cases it finds another constant of the class too.
 */
final class MethodConstants {

    private static final System.Logger LOG = System.getLogger(MethodConstants.class.getName());

    private static final int UTF8 = 1;
    private static final int STRING = 8;
    private static final int FIELD = 9;
    private static final int METHOD = 10;

    private static final int LDC = 0x12;
    private static final int LDC_W = 0x13;
    private static final int GETSTATIC = 0xb2;
    private static final int INVOKEVIRTUAL = 0xb6;
    private static final int INVOKESTATIC = 0xb8;

    /** An entry of the constant pool, with its text or its references to other entries. */
    private record Constant(int tag, String text, int first, int second) {}

    private final Map<Integer, Constant> pool = new HashMap<>();

    /** The instructions of each method, by its class, name and descriptor. */
    private final Map<String, byte[]> code = new HashMap<>();

    private final String owner;
    private final Set<String> visited = new HashSet<>();
    private final Set<String> found = new HashSet<>();

    private MethodConstants(String owner) {
        this.owner = owner;
    }

    /** Returns the texts, and each field with its class and descriptor; none if that fails. */
    static Set<String> of(Method method) {
        Class<?> type = method.getDeclaringClass();
        MethodConstants reader = new MethodConstants(type.getName().replace('.', '/'));
        try (InputStream file = type.getResourceAsStream("/" + reader.owner + ".class")) {
            if (file != null) {
                reader.read(new DataInputStream(file));
                MethodType signature =
                        MethodType.methodType(method.getReturnType(), method.getParameterTypes());
                reader.visit(
                        reader.owner
                                + "."
                                + method.getName()
                                + signature.toMethodDescriptorString());
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "the class file of " + type + " cannot be read", e);
        }
        return reader.found;
    }

    private void read(DataInputStream in) throws IOException {
        // The magic number and the version.
        in.skipNBytes(8);
        readPool(in);
        // The flags, the class and its superclass, and then the interfaces.
        in.skipNBytes(6);
        in.skipNBytes(2L * in.readUnsignedShort());
        // The fields, which have no code, and then the methods.
        readMembers(in);
        readMembers(in);
    }

    private void readPool(DataInputStream in) throws IOException {
        for (int count = in.readUnsignedShort(), index = 1; index < count; index++) {
            int tag = in.readUnsignedByte();
            switch (tag) {
                case UTF8 -> pool.put(index, new Constant(tag, in.readUTF(), 0, 0));
                case 7, STRING, 16, 19, 20 ->
                        pool.put(index, new Constant(tag, "", in.readUnsignedShort(), 0));
                case FIELD, METHOD, 11, 12 ->
                        pool.put(
                                index,
                                new Constant(
                                        tag, "", in.readUnsignedShort(), in.readUnsignedShort()));
                case 15 -> in.skipNBytes(3);
                case 3, 4, 17, 18 -> in.skipNBytes(4);
                case 5, 6 -> {
                    // A long or a double takes two entries.
                    in.skipNBytes(8);
                    index++;
                }
                default -> throw new IOException("unknown constant of kind " + tag);
            }
        }
    }

    private void readMembers(DataInputStream in) throws IOException {
        for (int members = in.readUnsignedShort(); members > 0; members--) {
            in.skipNBytes(2);
            String name = owner + "." + text(in.readUnsignedShort()) + text(in.readUnsignedShort());
            for (int attributes = in.readUnsignedShort(); attributes > 0; attributes--) {
                boolean isCode = text(in.readUnsignedShort()).equals("Code");
                long rest = Integer.toUnsignedLong(in.readInt());
                if (isCode) {
                    // The sizes of the stack and of the variables.
                    in.skipNBytes(4);
                    byte[] instructions = in.readNBytes(in.readInt());
                    code.put(name, instructions);
                    rest -= 8 + instructions.length;
                }
                in.skipNBytes(rest);
            }
        }
    }

    private String text(int index) {
        Constant constant = pool.get(index);
        if (constant == null) {
            return "";
        }
        String between = constant.tag() == FIELD || constant.tag() == METHOD ? "." : "";
        return constant.text() + text(constant.first()) + between + text(constant.second());
    }

    private boolean is(int tag, int index) {
        Constant constant = pool.get(index);
        return constant != null && constant.tag() == tag;
    }

    private void visit(String method) {
        byte[] bytes = code.get(method);
        if (bytes == null || !visited.add(method)) {
            return;
        }
        for (int at = 0; at + 2 < bytes.length; at++) {
            int opcode = bytes[at] & 0xff;
            int first = bytes[at + 1] & 0xff;
            int index = opcode == LDC ? first : first << 8 | (bytes[at + 2] & 0xff);
            if (((opcode == LDC || opcode == LDC_W) && is(STRING, index))
                    || (opcode == GETSTATIC && is(FIELD, index))) {
                found.add(text(index));
            } else if (opcode >= INVOKEVIRTUAL && opcode <= INVOKESTATIC && is(METHOD, index)) {
                visit(text(index));
            }
        }
        String name = method.substring(owner.length() + 1, method.indexOf('('));
        code.keySet().stream()
                .filter(other -> other.startsWith(owner + ".lambda$" + name + "$"))
                .forEach(this::visit);
    }
}
