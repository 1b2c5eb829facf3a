# Injects disk faults into the processes of this PID namespace, by intercepting their system calls with ptrace(2).
# It uses only perl-base, which every Debian and Ubuntu image has. strace cannot tell new files from sockets.
#
# Argument: "pod" if process 1 is the pod's helper, which is then left alone.
#           A second one limits the faults to the cgroups that match it. The script then keeps looking for new
#           processes, because Kubernetes restarts containers from outside those groups.
# Input:    lines "DELAY_NS FAULT...". Each replaces the active faults and is answered with "ok".
# Output:   "ok" at the start, "hit FAULT CALL" for each call that a fault has changed, and "error TEXT" on failure.
#
# The script exits when no fault is left, when its input ends, or with the node. However it ends, the kernel detaches
# it and resumes the calls that it held.
use strict;
use warnings;

$0 = 'longhaul-disk';    # pod-helper.sh knows this name.
$| = 1;
sub fail { print "error @_\n"; exit 1 }
sub slurp { open(my $file, '<', shift) or return ''; local $/; return <$file> // '' }

# By ELF machine type. "argument" and "result" are the indexes of the registers for a call's first argument and result.
my %MACHINES = (
    62 => {    # x86-64
        ptrace => 101, wait4 => 61, sigprocmask => 14, signalfd => 289, clock => 228, argument => 14, result => 10,
        abi => 0xc000003e,
        calls => {1 => 'write', 18 => 'pwrite', 20 => 'writev', 296 => 'pwritev', 328 => 'pwritev2', 40 => 'sendfile',
            285 => 'fallocate', 74 => 'fsync', 75 => 'fdatasync', 306 => 'syncfs', 26 => 'msync'},
    },
    183 => {    # ARM64
        ptrace => 117, wait4 => 260, sigprocmask => 135, signalfd => 74, clock => 113, argument => 0, result => 0,
        abi => 0xc00000b7,
        calls => {64 => 'write', 68 => 'pwrite', 66 => 'writev', 70 => 'pwritev', 287 => 'pwritev2', 71 => 'sendfile',
            47 => 'fallocate', 82 => 'fsync', 83 => 'fdatasync', 267 => 'syncfs', 227 => 'msync'},
    },
);
my %ERRNO = (disk_error => 5, disk_full => 28);
use constant {
    SYSCALL => 24, GETREGSET => 0x4204, SETREGSET => 0x4205, SEIZE => 0x4206, INTERRUPT => 0x4207, LISTEN => 0x4208,
    GET_SYSCALL_INFO => 0x420e, FOLLOW_CHILDREN_AND_MARK_CALLS => 0xf, EVENT_STOP => 128, CALL_STOP => 0x85,
    ENTRY => 1, NT_PRSTATUS => 1, WALL_NOHANG => 0x40000001, SIGTRAP => 5, ESRCH => 3, CLOCK_MONOTONIC => 1,
    O_DSYNC => 010000, MS_SYNC => 4, STOPS_PER_ROUND => 64, SCAN_SECONDS => 0.1,
};
my $machine = $MACHINES{unpack 'x18 S', slurp('/proc/self/exe')} or fail 'only x86-64 and ARM64 are supported';

my ($cgroups, $scanned) = ($ARGV[1], 0);
my ($delay, %faults) = (0);
my %held;       # thread => [time, call] of a sync that waits
my %failing;    # thread => [fault, call, first argument] of a call whose result is still to be replaced

# syscall() passes a string as a pointer, and hash keys are strings.
sub ptrace { return syscall($machine->{ptrace}, $_[0], 0 + $_[1], $_[2], $_[3]) >= 0 }
sub resume { ptrace(SYSCALL, $_[0], 0, $_[1] // 0) }

sub now {
    syscall($machine->{clock}, CLOCK_MONOTONIC, my $time = "\0" x 16);
    my ($seconds, $nanos) = unpack 'q2', $time;
    return $seconds + $nanos / 1e9;
}

sub set_register {
    my ($thread, $name, $value) = @_;
    vec(my $registers = '', 511, 8) = 0;
    my $vector = pack 'P Q', $registers, length $registers;
    ptrace(GETREGSET, $thread, NT_PRSTATUS, $vector) or return 0;
    substr($registers, 8 * $machine->{$name}, 8, pack 'q', $value);
    $vector = pack 'P Q', $registers, unpack 'x8 Q', $vector;
    return ptrace(SETREGSET, $thread, NT_PRSTATUS, $vector);
}

sub ids { opendir(my $directory, shift) or return; return grep { /^\d+$/ } readdir $directory }

# runc is in a container's group while it starts the container.
sub is_target {
    return !$cgroups || slurp("/proc/$_[0]/cgroup") =~ /$cgroups/m && slurp("/proc/$_[0]/comm") !~ /^(runc|exe$|\d+$)/;
}

# Repeats until no thread is new, because a thread that is not traced yet can start others.
sub attach {
    my %skipped = map { (readlink("/proc/$_/ns/mnt") // 'unknown') => 1 } 'self', $ARGV[0] eq 'pod' ? 1 : ();
    my %seen;
    while (my @new = grep { !$seen{$_}++ } map { ids("/proc/$_/task") }
        grep { !$skipped{readlink("/proc/$_/ns/mnt") // ''} && is_target($_) } ids('/proc')) {
        for my $thread (@new) {
            next if ptrace(SEIZE, $thread, 0, FOLLOW_CHILDREN_AND_MARK_CALLS) && ptrace(INTERRUPT, $thread, 0, 0);
            my $why = "$!";
            fail "ptrace was refused ($why). The engine must grant SYS_PTRACE, kernel.yama.ptrace_scope must be"
                . ' below 3, AppArmor or SELinux must allow tracing the node, and no debugger may be attached'
                if slurp("/proc/$thread/status") !~ /\A\z|^State:\s+[ZX]|^TracerPid:\s+$$\n/m;
        }
    }
    $scanned = now();
    %seen or $cgroups or fail 'no process is running';
}

# Returns nothing for sockets, pipes, devices, shared memory and the kernel's files.
sub file_of {
    my ($thread, $descriptor) = @_;
    my $link = "/proc/$thread/fd/" . ($descriptor & 0xffffffff);
    my $path = readlink($link) // '';
    return $path =~ m{^/(?!proc/|sys/|dev/|memfd:)} && (-f $link || -d _) ? $path =~ tr/!-~/?/cr : undef;
}

sub writes_through {
    my ($thread, $descriptor) = @_;
    return slurp("/proc/$thread/fdinfo/$descriptor") =~ /^flags:\s+(\d+)/m && oct($1) & O_DSYNC;
}

sub on_entry {
    my ($thread, $name, $first, $third) = @_;
    my $path = $name eq 'msync' ? $third & MS_SYNC && 'a mapped file' : file_of($thread, $first);
    return resume($thread) if !$path;
    my ($call, $sync) = ("$name on $path", scalar $name =~ /sync/);
    my ($error) = grep { $faults{$_} } 'disk_error', $sync ? () : 'disk_full';
    if ($error) {
        # An invalid argument makes the call do nothing. An invalid call number could trip a seccomp filter.
        $failing{$thread} = [$error, $call, $first] if set_register($thread, 'argument', -1);
    } elsif (($delay || $faults{disk_stall}) && ($sync || writes_through($thread, $first))) {
        $held{$thread} = [now(), $call];
        return report_held($call);
    }
    resume($thread);
}

sub report_held { print map { "hit $_ $_[0]\n" } grep { !$ERRNO{$_} } keys %faults }

sub on_call {
    my $thread = shift;
    if (my $failed = delete $failing{$thread}) {
        my ($error, $call, $first) = @$failed;
        print "hit $error $call\n"
            if set_register($thread, 'argument', $first) && set_register($thread, 'result', -$ERRNO{$error});
        return resume($thread);
    }
    my $info = "\0" x 88;
    if (!ptrace(GET_SYSCALL_INFO, $thread, length $info, $info)) {
        return $! == ESRCH || fail "the kernel cannot describe system calls ($!). Linux 5.3 or newer is needed";
    }
    my ($stage, $abi, $number, $first, $third) = unpack 'C x3 L x16 q q x8 q', $info;
    my $name = $stage == ENTRY && $abi == $machine->{abi} && $machine->{calls}{$number};
    $name ? on_entry($thread, $name, $first, $third) : resume($thread);
}

# Returns whether more threads may be waiting. The limit keeps a busy node from delaying the input.
sub handle_stops {
    for (1 .. STOPS_PER_ROUND) {
        my $thread = syscall($machine->{wait4}, -1, my $status = "\0" x 4, WALL_NOHANG, 0) or return 0;
        return $cgroups ? 0 : exit if $thread < 0;
        my ($state, $signal, $event) = unpack 'C3', $status;
        if ($state != 0x7f) {
            delete $held{$thread};
            delete $failing{$thread};
        } elsif ($signal == CALL_STOP) {
            on_call($thread);
        } elsif ($event == EVENT_STOP && $signal != SIGTRAP) {
            ptrace(LISTEN, $thread, 0, 0);    # A paused node stays paused.
        } else {
            resume($thread, $event ? 0 : $signal);
        }
    }
    return 1;
}

# Returns the seconds until the next sync is due, or undef.
sub release_syncs {
    return undef if $faults{disk_stall};
    for my $thread (sort { $held{$a}[0] <=> $held{$b}[0] } keys %held) {
        my $left = $held{$thread}[0] + $delay / 1e9 - now();
        return $left if $left > 0;
        delete $held{$thread};
        resume($thread);
    }
    return undef;
}

# The harness awaits each answer, so the input never has two lines.
sub read_faults {
    ($delay, my @names) = split ' ', <STDIN> // '0';
    %faults = map { $_ => 1 } @names;
    report_held($_->[1]) for values %held;
}

# All signals go to a descriptor: SIGCHLD wakes the loop, and the others were meant for the node.
my $mask = pack 'q', -1;
syscall($machine->{sigprocmask}, 0, $mask, 0, 8);
open(my $signals, '<&=', syscall($machine->{signalfd}, -1, $mask, 8, 0)) or fail "signalfd failed ($!)";
my $watched = '';
vec($watched, fileno $_, 1) = 1 for *STDIN, $signals;

print "ok\n";
read_faults();
attach();
print "ok\n";
while (%faults) {
    my ($busy, $due) = (handle_stops(), release_syncs());
    if ($cgroups) {
        attach() if now() - $scanned >= SCAN_SECONDS;
        $due = SCAN_SECONDS if !defined $due || $due > SCAN_SECONDS;
    }
    select(my $ready = $watched, undef, undef, $busy ? 0 : $due) > 0 or next;
    sysread($signals, my $ignored, 1024) if vec($ready, fileno $signals, 1);
    if (vec($ready, fileno STDIN, 1)) {
        read_faults();
        print "ok\n";
    }
}
handle_stops() || select(undef, undef, undef, 0.001) while %failing;
