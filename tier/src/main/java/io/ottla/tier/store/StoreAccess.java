package io.ottla.tier.store;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The permissions in a directory store, whose objects hold records that no ACL protects there. What a node creates is its user's alone,
 * unless the folder around it is shared. The umask and default ACLs apply on top.
 */
final class StoreAccess {
    private static final Logger LOG = LoggerFactory.getLogger(StoreAccess.class);
    private static final String MODE = "unix:mode";
    private static final int OWNER = 0700;
    private static final int GROUP = 0070;
    private static final int OTHERS = 0007;
    private static final int GROUP_WRITES = 0020;
    private static final int OTHERS_WRITE = 0002;
    private static final int STICKY = 01000;
    private static final int SPECIAL = 07000;
    private static final int OF_FILES = 0666;

    private final Path root;

    StoreAccess(Path root) {
        this.root = root;
    }

    FileAttribute<?>[] ofFolderIn(Path parent) throws IOException {
        return hasModes() ? attributes(passedOn(parent)) : new FileAttribute<?>[0];
    }

    FileAttribute<?>[] ofFileIn(Path parent) throws IOException {
        return hasModes() ? attributes(passedOn(parent) & OF_FILES) : new FileAttribute<?>[0];
    }

    /**
     * A folder is shared with its group if that may write to it, or may do more than other users. It is shared with all users only
     * if they have been writing below the store's root.
     */
    private int passedOn(Path folder) throws IOException {
        int mode = (int) Files.getAttribute(folder, MODE);
        boolean withAll = (mode & OTHERS_WRITE) != 0;
        if (withAll && folder.startsWith(root) && !folder.equals(root)) {
            return OWNER | GROUP | OTHERS;
        }
        boolean isPublicTemporary = withAll && (mode & STICKY) != 0;
        boolean withGroup = (mode & GROUP_WRITES) != 0 || ((mode & GROUP) >> 3 & ~mode & OTHERS) != 0;
        return OWNER | (withGroup && !isPublicTemporary ? mode & GROUP : 0);
    }

    /** Closes a cluster's folder to those who do not share it. Version 0.2.0 has created it readable for all. */
    void restrict(Path folder) throws IOException {
        if (!hasModes()) {
            return;
        }
        int mode = (int) Files.getAttribute(folder, MODE) & (SPECIAL | OWNER | GROUP | OTHERS);
        int wanted = mode & (SPECIAL | passedOn(folder));
        if ((wanted & OTHERS) != 0) {
            LOG.warn(
                    "{}: all users may read and change the tiered records; share the folder through a group instead",
                    folder);
        } else if (wanted != mode) {
            try {
                // Unlike a set of permissions, a mode keeps the bit by which new files get the folder's group.
                Files.setAttribute(folder, MODE, wanted);
            } catch (FileSystemException refused) {
                LOG.warn(
                        "{}: all users may read the tiered records ({}); run 'chmod o-rwx' on the folder",
                        folder,
                        refused.getReason());
            }
        }
    }

    private boolean hasModes() {
        return root.getFileSystem().supportedFileAttributeViews().contains("unix");
    }

    private static FileAttribute<?>[] attributes(int mode) {
        String all = "rwxrwxrwx";
        StringBuilder text = new StringBuilder();
        for (int index = 0; index < all.length(); index++) {
            text.append((mode >> (all.length() - 1 - index) & 1) != 0 ? all.charAt(index) : '-');
        }
        return new FileAttribute<?>[] {
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(text.toString()))
        };
    }
}
