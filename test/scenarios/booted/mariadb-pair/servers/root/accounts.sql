-- Both servers run this file, so it must not be replicated.
SET sql_log_bin = 0;

CREATE USER replication@'192.0.2.%' IDENTIFIED BY 'replication-password';
GRANT REPLICATION SLAVE ON *.* TO replication@'192.0.2.%';

CREATE DATABASE shop;
CREATE TABLE shop.orders (id INT AUTO_INCREMENT PRIMARY KEY, created TIMESTAMP DEFAULT NOW());
CREATE USER shop@'192.0.2.%' IDENTIFIED BY 'shop-password';
GRANT SELECT, INSERT ON shop.* TO shop@'192.0.2.%';

-- The checks only need these privileges to see locks and the replication.
CREATE USER monitor@'192.0.2.100' IDENTIFIED BY 'monitor-password';
GRANT PROCESS, SLAVE MONITOR ON *.* TO monitor@'192.0.2.100';
