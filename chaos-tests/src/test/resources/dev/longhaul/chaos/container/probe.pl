# A node for PacketPodsFixture. Perl is in every base image, and is ready within milliseconds of the container's start.
use strict;
use Socket qw(:all);
$| = 1;
my ($PORT, $GROUP, $GROUP6) = (7001, '239.192.0.46', 'ff12::46');
my ($command, $peer, $argument) = @ARGV;

sub udp { socket(my $socket, $_[0], SOCK_DGRAM, 0) or return; $socket }
sub to { pack_sockaddr_in($PORT, inet_aton($_[0])) }
my $device = 0 + do { open(my $file, '<', '/sys/class/net/eth0/ifindex') or die $!; <$file> };

if ($command eq 'listen') {
    # Prints each datagram that arrives in any way, and lets TCP connections open.
    socket(my $tcp, AF_INET, SOCK_STREAM, 0);
    bind($tcp, to('0.0.0.0')) && listen($tcp, 8) or die "TCP: $!";
    my $v6 = udp(AF_INET6);
    my $socket = $v6 || udp(AF_INET);
    bind($socket, $v6 ? pack_sockaddr_in6($PORT, IN6ADDR_ANY) : to('0.0.0.0')) or die "UDP: $!";
    setsockopt($socket, IPPROTO_IP, IP_ADD_MEMBERSHIP, pack_ip_mreq(inet_aton($GROUP))) or die "multicast: $!";
    setsockopt($socket, IPPROTO_IPV6, IPV6_JOIN_GROUP, pack_ipv6_mreq(inet_pton(AF_INET6, $GROUP6), $device));
    print "ready\n";
    while (defined recv($socket, my $message, 100, 0)) { print "$message\n" }
} elsif ($command eq 'try') {
    # Sends "START WAY" in every way, and prints what became of it. The argument is the network's broadcast address.
    open(my $starts, '>>', '/tmp/starts') or die $!;
    syswrite($starts, '.');
    my $start = -s $starts;
    for (['direct', AF_INET, MSG_DONTROUTE, to($peer)], ['subnet', AF_INET, 0, to($argument)],
            ['broadcast', AF_INET, 0, to('255.255.255.255')], ['multicast', AF_INET, 0, to($GROUP)],
            ['ipv6', AF_INET6, 0, pack_sockaddr_in6($PORT, inet_pton(AF_INET6, $GROUP6), $device)],
            ['link', AF_INET, 0, to($peer)]) {
        my ($way, $family, $flags, $address) = @$_;
        my $socket = udp($family);
        # 25 is SO_BINDTODEVICE, with which the kernel sends even without a route.
        setsockopt($socket, SOL_SOCKET, 25, 'eth0') if $way eq 'direct';
        my $sent = $socket && setsockopt($socket, SOL_SOCKET, SO_BROADCAST, 1)
            && send($socket, "$start $way", $flags, $address);
        print "$way ", $sent ? 'sent' : $!{EPERM} ? 'filtered' : 'impossible', "\n";
    }
    # 17 is AF_PACKET, whose frames no IP filter sees.
    print 'frames ', socket(my $raw, 17, SOCK_RAW, 0) ? 'possible' : 'impossible', "\n";
} elsif ($command eq 'send') {
    my $socket = udp(AF_INET);
    send($socket, 'plain', 0, to($peer)) or die $! for 1 .. $argument;
} elsif ($command eq 'dial') {
    socket(my $tcp, AF_INET, SOCK_STREAM, 0);
    print connect($tcp, to($peer)) ? 'connected' : $!{ECONNREFUSED} ? 'refused' : $!;
}
