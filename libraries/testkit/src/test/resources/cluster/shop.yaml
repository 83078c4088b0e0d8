users:
  billing:
    password: ${env:NO_SUCH_VARIABLE}
acls:
  - {user: billing, role: consumer, topic: shop.orders}
topics:
  shop.orders:
    partitions: 4
    replication-factor: 3
